namespace Aurigraph.Testbed.Sessions;

/// <summary>What a live run does with the database of <c>live.postgres</c>. Each run is a new ledger, and a database holds one, so only
/// one run of a command may export.</summary>
public enum ExportUse
{
    /// <summary>It requires an empty database, and exports to it.</summary>
    Export,

    /// <summary>It requires an empty database, and leaves it to a later run.</summary>
    Check,

    /// <summary>It does not connect to the database.</summary>
    None,
}
