namespace Aurigraph.Experiment.Faults;

/// <summary>What an operator repairs in a data folder, as docs/operating/upgrades.md describes it.</summary>
public enum FolderPart
{
    /// <summary>A segment file of the archive.</summary>
    Segment,

    /// <summary>The catalog of the archive.</summary>
    Catalog,

    /// <summary>The file that says where the archive begins.</summary>
    Start,

    /// <summary>The file with the protocol versions.</summary>
    Protocol,

    /// <summary>The file with the settings.</summary>
    Settings,

    /// <summary>The file with the hashes of the last entries.</summary>
    Trail,

    /// <summary>The log.</summary>
    Log,

    /// <summary>The state store.</summary>
    State,

    /// <summary>The file that says which node the folder belongs to.</summary>
    Identity,

    /// <summary>The whole folder of a business or slim node is an older copy.</summary>
    Outdated,

    /// <summary>The whole folder of a business or slim node has another history than the network.</summary>
    Foreign,

    /// <summary>A business node starts with a program whose application gives other results, so its folder gets other balances.</summary>
    Results,
}
