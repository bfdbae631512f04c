using Aurigraph.Units;

namespace Aurigraph.Ordering.Batches;

/// <summary>Refers to a batch in the log: its ID, the digest of its body, and its size.</summary>
public sealed class BatchReference
{
    /// <summary>Size of a reference in messages and in the log, in bytes: origin 4, incarnation 8, sequence 8, digest 32, count 4,
    /// bytes 8.</summary>
    public const int Size = 64;

    /// <summary>Creates a reference to a batch that is not materialised.</summary>
    /// <exception cref="ArgumentOutOfRangeException">Count or bytes is not positive.</exception>
    public BatchReference(BatchId id, ulong digest, int count, long bytes)
        : this(id, BatchDigest.Described(digest), count, bytes)
    {
    }

    /// <summary>Creates a reference to a batch.</summary>
    /// <exception cref="ArgumentOutOfRangeException">Count or bytes is not positive.</exception>
    public BatchReference(BatchId id, BatchDigest digest, int count, long bytes)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(bytes);
        Id = id;
        Digest = digest;
        Count = count;
        Bytes = bytes;
        TraceHash = StableHash.Mix(
            StableHash.Mix(StableHash.Mix(StableHash.Mix(StableHash.Empty, id.Origin.Key), id.Incarnation), id.Sequence), digest.A);
    }

    /// <summary>The ID of the batch.</summary>
    public BatchId Id { get; }

    /// <summary>The body's digest.</summary>
    public BatchDigest Digest { get; }

    /// <summary>Number of transactions.</summary>
    public int Count { get; }

    /// <summary>Size of the body in bytes, including signatures.</summary>
    public long Bytes { get; }

    /// <summary>For a batch with calls that is not materialised, the kind of each call; otherwise empty. It stands for the body in a
    /// simulation, and is never sent or stored.</summary>
    public IReadOnlyList<byte> CallKinds { get; init; } = [];

    /// <summary>A hash of the ID and digest, the same in every process.</summary>
    public ulong TraceHash { get; }

    /// <inheritdoc/>
    public override string ToString() => $"{Id} ({Count} transactions, {Bytes} bytes)";
}
