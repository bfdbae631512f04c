using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>Sync mode and state store.</summary>
/// <param name="Engine">The database that holds the state. Log and bodies are always on disk.</param>
/// <param name="DataSize">Size of a node's state with all accounts, before compression: the number of accounts times
/// <see cref="AccountSize"/>. Also the size of a snapshot.</param>
/// <param name="Sync">Whether writes are synced before they are acknowledged.</param>
public sealed record StorageSettings(StateEngine Engine, ByteCount DataSize, SyncMode Sync)
{
    /// <summary>The <see cref="AccountSize"/> of a scenario that states none, bytes.</summary>
    public const double UsualAccountSize = 125;

    /// <summary>Where a node holds accounts. Has no effect if <see cref="Engine"/> stores nothing on disk.</summary>
    public StateMode State { get; init; } = StateMode.Disk;

    /// <summary>Whether accounts are looked up in the state store.</summary>
    public bool IsOnDisk => Engine != StateEngine.Memory && State == StateMode.Disk;

    /// <summary>The time from one whole checkpoint to the next; above 0. Null for frequent checkpoints of what has changed. Has an effect
    /// only if <see cref="WritesWholeCheckpoints"/>.</summary>
    public Duration? CheckpointInterval { get; init; }

    /// <summary>Whether nodes hold accounts in memory and write all of them at <see cref="CheckpointInterval"/>.</summary>
    public bool WritesWholeCheckpoints => CheckpointInterval is not null && Engine != StateEngine.Memory && State == StateMode.Memory;

    /// <summary>How the ledger tells that a transfer is sent again.</summary>
    public NonceRule Nonces { get; init; } = NonceRule.Ordered;

    /// <summary>The bytes of an account that transactions read and write. See <see cref="BytesOfAccount"/>.</summary>
    public int UsedAccountBytes => BytesOfAccount(Nonces);

    /// <summary>How long an archive keeps a segment after its last write; above 0. Null if it deletes nothing.</summary>
    public Duration? Retention { get; init; }

    /// <summary>Size of an account in the state including its key, bytes.</summary>
    public double AccountSize { get; init; } = UsualAccountSize;

    /// <summary>Whether blocks of the state store are compressed on disk.</summary>
    public bool IsCompressed { get; init; } = true;

    /// <summary>What the operating system reads for a missing page of a mapped file; null for Linux's default.</summary>
    public ByteCount? ReadAhead { get; init; }

    /// <summary>Bits per key of the state store's Bloom filters; 0 for no filters.</summary>
    public int BloomFilterBits { get; init; } = 10;

    /// <summary>The threads on which a process merges, from 1 to <see cref="StoreScale.MergeThreadsMax"/>. Null to derive them from its
    /// cores and memory.</summary>
    public int? MergeThreads { get; init; }

    /// <summary>Bytes flushed and merged per byte of state, after compression and without the store's own log; at least 1. Null to derive
    /// it from <see cref="LeveledTree"/>.</summary>
    public double? WriteAmplification { get; init; }

    /// <summary>The bytes of a balance, and with ordered nonces of the highest nonce and the marks of those below it.</summary>
    public static int BytesOfAccount(NonceRule nonces) => sizeof(long) * (nonces == NonceRule.Ordered ? 3 : 1);

    /// <summary>What the stores of a process buffer before they flush. A store needs a second buffer to write to meanwhile, so a single
    /// one is split, and LevelDB always has two.</summary>
    public ByteCount FlushSize(Container container) => new(
        (container.WriteBuffer * container.WriteBuffers).Bytes / (Engine == StateEngine.LevelDb ? 2 : Math.Max(2, container.WriteBuffers)));
}

/// <summary>How the ledger tells that a transfer is sent again.</summary>
public enum NonceRule
{
    /// <summary>Nonces are arbitrary, and the ledger remembers the most recent transfers.</summary>
    Any,

    /// <summary>The nonces of each payer rise, and the ledger accepts each of them at most once.</summary>
    Ordered,
}

/// <summary>The database that holds the state.</summary>
public enum StateEngine
{
    /// <summary>RocksDB: on disk, in a log-structured merge tree.</summary>
    RocksDb,

    /// <summary>None: the state is only in memory.</summary>
    Memory,

    /// <summary>LevelDB: on disk, in a log-structured merge tree. Needs a library that not every machine has.</summary>
    LevelDb,
}

/// <summary>Whether writes are synced before they are acknowledged.</summary>
public enum SyncMode
{
    /// <summary>Writes are synced before they are acknowledged. Concurrent writes share a sync.</summary>
    Batch,

    /// <summary>Writes are acknowledged at once. For comparison only.</summary>
    None,
}
