namespace Aurigraph.Storage.Machines;

/// <summary>The threads of a node's stores.</summary>
public enum StoreThread
{
    /// <summary>Writes the log.</summary>
    LogWriter,

    /// <summary>Writes the archive.</summary>
    ArchiveWriter,

    /// <summary>Writes checkpoints, and everything else that goes to the database.</summary>
    StateWriter,

    /// <summary>Writes the accounts of an incoming snapshot to a file.</summary>
    SnapshotWriter,

    /// <summary>Reads bodies from the log.</summary>
    LogReader,

    /// <summary>Looks up accounts. A store may have several.</summary>
    AccountReader,

    /// <summary>Reads the state for an outgoing snapshot.</summary>
    ImageReader,

    /// <summary>Reads the entries that a log keeps for archives.</summary>
    UnarchivedReader,
}
