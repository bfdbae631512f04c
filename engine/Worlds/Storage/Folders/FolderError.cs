namespace Aurigraph.Storage.Folders;

/// <summary>Why a data folder cannot be used.</summary>
public enum FolderError
{
    /// <summary>It contains files, but no readable identity.</summary>
    Unrecognised,

    /// <summary>It belongs to another cluster.</summary>
    OtherCluster,

    /// <summary>It belongs to another node.</summary>
    OtherNode,

    /// <summary>A newer version of the program wrote it.</summary>
    NewerFormat,

    /// <summary>Another process uses it.</summary>
    InUse,

    /// <summary>There is no node data to read.</summary>
    Missing,

    /// <summary>Its log was applied by another rule for nonces.</summary>
    OtherNonces,

    /// <summary>Its data would mean something else with the settings of the scenario.</summary>
    OtherSettings,

    /// <summary>Its ledger is not that of the network.</summary>
    OtherHistory,
}
