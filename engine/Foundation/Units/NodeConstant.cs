namespace Aurigraph.Units;

/// <summary>The sizes, capacities and time limits of a node that no scenario tunes, but that a simulation may lower. Saved scenarios
/// name them, so a name must not change. The usual value of each stands in the code that uses it.</summary>
public enum NodeConstant
{
    /// <summary>The bytes in a part of a snapshot. The windows of sender and receiver are multiples of it.</summary>
    SnapshotPartBytes,

    /// <summary>The bytes that fill a message of the committed stream.</summary>
    StreamPartBytes,

    /// <summary>The messages of the committed stream that a relay keeps for its children.</summary>
    RelayedParts,

    /// <summary>The bytes that one slim node sends another at a time, to fill a gap.</summary>
    ArchivePartBytes,

    /// <summary>The largest body that is written together with its entry.</summary>
    SmallBodyBytes,

    /// <summary>The bytes of such bodies that may wait for their entries.</summary>
    DeferredBodyBytes,

    /// <summary>The bytes of applied bodies that the log in memory holds, with dissemination through the leader.</summary>
    CarriedBodyBytes,

    /// <summary>The bytes of requested bodies that a validator reads ahead.</summary>
    PulledAheadBytes,

    /// <summary>The requests for bodies that may wait at a validator, for each other validator.</summary>
    PulledBodies,

    /// <summary>The references of one admitting node that may wait at the leader.</summary>
    PendingReferences,

    /// <summary>The transfers that a ledger without ordered nonces recognises; a power of two.</summary>
    RecentTransfers,

    /// <summary>The outcomes that an admitting node keeps, if they are more than the recent transfers.</summary>
    KeptOutcomes,

    /// <summary>The outcomes in one piece of their ring.</summary>
    OutcomePiece,

    /// <summary>The contracts that a ledger stores.</summary>
    Contracts,

    /// <summary>The entries in the ring of the trail.</summary>
    TrailEntries,

    /// <summary>The transactions whose accounts are looked up together.</summary>
    LookupGroupTransactions,

    /// <summary>The entries after which a checkpoint of changes is due.</summary>
    CheckpointEntries,

    /// <summary>The numbers in a block of a whole checkpoint; a multiple of 64.</summary>
    AccountBlockWords,

    /// <summary>The blocks of a whole checkpoint that are written and synced together.</summary>
    AccountBlocksPerSync,

    /// <summary>The bytes of the rows of a snapshot that are committed together.</summary>
    RowCommitBytes,

    /// <summary>The block up to whose end a write to a segment is filled with zeros.</summary>
    LogBlockBytes,

    /// <summary>The buffer in which small pieces of a write to a segment are joined.</summary>
    LogBufferBytes,

    /// <summary>The buffer through which a start reads a segment.</summary>
    ScanBufferBytes,

    /// <summary>The bytes that a start writes again at a time; a multiple of 4,096.</summary>
    RewriteBytes,

    /// <summary>The old files of a log that are kept for reuse.</summary>
    SpareSegments,

    /// <summary>The segments before the last one that stay open and in the page cache.</summary>
    CachedSegments,

    /// <summary>The most files of a folder that a start syncs one by one.</summary>
    SingleSyncs,

    /// <summary>The most segments that the retention deletes at a time.</summary>
    ExpiredSegments,

    /// <summary>The usual time between two checkpoints of changes.</summary>
    CheckpointIntervalMs,

    /// <summary>The time after which a data folder records again which parts it has.</summary>
    IdentityIntervalMs,

    /// <summary>How long a validator keeps a body that no entry names.</summary>
    UnreferencedBodyMs,

    /// <summary>How long a log is kept for a node that makes no progress after a snapshot.</summary>
    CatchUpPatienceMs,

    /// <summary>How long a slim node waits for a part of another archive.</summary>
    GapPatienceMs,

    /// <summary>How long the first calls wait for the network to agree on a protocol version.</summary>
    VersionWaitMs,

    /// <summary>The room for changes of the state that are not on disk yet.</summary>
    StateBufferBytes,

    /// <summary>The bytes of the committed stream that may be on their way to a node, or wait in it.</summary>
    StreamWindowBytes,

    /// <summary>The bytes of records that are looked up ahead of their batches. Further records are read when a call uses them.</summary>
    LookupRecordBytes,
}
