namespace Aurigraph.Fuzzing.Drawing;

/// <summary>What a random scenario may have beyond plain transfers and random faults. Of two features that exclude each other, the earlier
/// one wins, and a feature comes after those that it needs.</summary>
internal enum Feature
{
    /// <summary>Windows and backlogs have the sizes of a plan for a million TPS, and large transactions fill them.</summary>
    FullSize,

    /// <summary>The scenario has <c>simulation.detail: full</c>.</summary>
    FullDetail,

    /// <summary>The protocol is the sequencer.</summary>
    Sequencer,

    /// <summary>A follower applies the log far too slowly, so that subscribers must turn to another validator.</summary>
    Straggler,

    /// <summary>There is no fault at all, so nothing excuses a retry, a late batch or a file that is kept too long.</summary>
    Calm,

    /// <summary>Slim nodes keep archives.</summary>
    Archives,

    /// <summary>Slim nodes pass the committed stream on to each other.</summary>
    Relays,

    /// <summary>Archives delete old segments.</summary>
    Retention,

    /// <summary>Some constants of the node are lowered.</summary>
    SmallConstants,

    /// <summary>Clients repeat transactions, reuse nonces, forge signatures and deploy contracts.</summary>
    IrregularTransactions,

    /// <summary>Nonces are ordered, as in every new ledger.</summary>
    OrderedNonces,

    /// <summary>Balances are in memory, with whole checkpoints.</summary>
    WholeCheckpoints,

    /// <summary>Balances are looked up on disk.</summary>
    BalancesOnDisk,

    /// <summary>The validators found the network, and other nodes start late.</summary>
    Founding,

    /// <summary>The data folders have stored an older protocol version, and the nodes start one after another.</summary>
    OlderVersion,

    /// <summary>Validators keep few entries, so that a node which was away needs a snapshot.</summary>
    ShortLog,

    /// <summary>Series of kills, power cuts and failing disks hit a node.</summary>
    DiskFaults,

    /// <summary>Validators lose power many times, while writes wait for their disks.</summary>
    CutsWhileWriting,

    /// <summary>Parts of data folders are damaged, and an operator repairs them.</summary>
    Repairs,

    /// <summary>The time of day is wrong for the first or the last part of the run.</summary>
    WrongDates,

    /// <summary>Bits of transactions flip on their way between nodes.</summary>
    DamagedBodies,

    /// <summary>Crashes and cuts may hit a quorum at once.</summary>
    Storm,

    /// <summary>The quorum is gone for many election timeouts.</summary>
    Outage,

    /// <summary>One node misses most of the load.</summary>
    Lag,

    /// <summary>One node is cut off again and again.</summary>
    Flapping,

    /// <summary>A validator joins or leaves.</summary>
    MemberChanges,

    /// <summary>A quorum is more than two thirds.</summary>
    Supermajority,

    /// <summary>Bodies travel through the leader.</summary>
    LeaderBodies,

    /// <summary>Batches stay open long enough for many transactions, which often share accounts.</summary>
    CrowdedBatches,

    /// <summary>The load is a mix with contracts.</summary>
    Calls,

    /// <summary>Some kinds of that mix read, change and create records.</summary>
    MixRecords,

    /// <summary>Nodes run an application in place of the built-in payments, with an earlier version and skipped calls.</summary>
    OwnApplication,

    /// <summary>That application sets up a state and keeps records, in place of having an earlier version.</summary>
    Records,

    /// <summary>Clients use the key-value store.</summary>
    Operations,

    /// <summary>Clients ask for balances.</summary>
    Queries,

    /// <summary>Validators admit the transactions.</summary>
    ValidatorsAdmit,

    /// <summary>Slim nodes admit the transactions.</summary>
    SlimNodesAdmit,
}
