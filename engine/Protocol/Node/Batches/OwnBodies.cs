using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Batches;

/// <summary>The checksums of the large bodies that a node has sent. When one comes back in the committed stream, its checksum shows whether
/// it is still what the node has hashed, at a fraction of the cost of a digest. Thread-safe.</summary>
internal sealed class OwnBodies
{
    /// <summary>Bodies up to this size in bytes are not remembered. They can be very many, and are hashed quickly.</summary>
    public const long SmallBytes = 64_000;

    /// <summary>A node whose stream lags by more of its own batches hashes the older ones again.</summary>
    public const int Capacity = 1_024;

    private readonly Lock _gate = new();

    [KeptAtRest]
    private readonly Dictionary<long, (BatchId Id, BatchDigest Digest, uint Checksum)> _bySlot = [];

    /// <summary>Remembers a body, unless it is small.</summary>
    public void Add(BatchReference reference, uint checksum)
    {
        if (reference.Bytes <= SmallBytes)
            return;
        lock (_gate)
            _bySlot[SlotOf(reference)] = (reference.Id, reference.Digest, checksum);
    }

    /// <summary>The checksum of the body with this ID and digest; null if it is not known.</summary>
    public uint? ChecksumOf(BatchReference reference)
    {
        if (reference.Bytes <= SmallBytes)
            return null;
        lock (_gate)
        {
            (BatchId id, BatchDigest digest, uint checksum) = _bySlot.GetValueOrDefault(SlotOf(reference));
            return id == reference.Id && digest == reference.Digest ? checksum : null;
        }
    }

    /// <summary>Whether a body with bytes is the one that its reference names. Hashes it unless its checksum is known and right.</summary>
    public bool IsIntact(BatchBody body) => (ChecksumOf(body.Reference) is { } known && known == body.Checksum) || body.MatchesDigest;

    private static long SlotOf(BatchReference reference) => reference.Id.Sequence % Capacity;
}
