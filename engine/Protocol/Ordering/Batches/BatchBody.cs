using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Batches;

/// <summary>A batch's reference together with its transactions. The bytes must not change.</summary>
public sealed record BatchBody(BatchReference Reference, Payload Payload)
{
    // 0 until it is computed. Threads that race store the same value.
    private uint _checksum;

    /// <summary>The batch.</summary>
    public BatchReference Reference { get; } = Reference;

    /// <summary>The transactions.</summary>
    public Payload Payload { get; } = Payload;

    /// <summary>The last entry that this body was added to. Entries are immutable, so all validators in one process share it.</summary>
    internal LogEntry? Carrier { get; set; }

    /// <summary>Whether the bytes exist, not just their length.</summary>
    public bool IsMaterialised => !Payload.Content.IsEmpty;

    /// <summary>Whether the digest needs no check: this process computed it from these bytes, or the bytes came from the leader under a
    /// checksum (docs/internals/consensus.md). This is never sent or stored.</summary>
    public bool IsTrusted { get; init; }

    /// <summary>Whether the bytes match the digest in the reference. Hashes them at each call.</summary>
    public bool MatchesDigest => Reference.Digest.Matches(Payload.Content.Span);

    /// <summary>Whether the body may be used. Hashes the bytes unless they are trusted or do not exist.</summary>
    public bool IsIntact => IsTrusted || !IsMaterialised || MatchesDigest;

    /// <summary>The <see cref="Crc32C"/> of the bytes. It is computed once, for all frames and for the disk.</summary>
    public uint Checksum => _checksum != 0 ? _checksum : _checksum = Crc32C.Of(Payload.Content.Span);

    /// <summary>Adds a reference to the bytes, if they are a <see cref="BodyLoan"/>. Returns this body.</summary>
    /// <exception cref="ObjectDisposedException">The loan has ended.</exception>
    public BatchBody Shared()
    {
        BodyLoan.Share(Payload.Content);
        return this;
    }

    /// <summary>Gives up one reference to the bytes, if they are a <see cref="BodyLoan"/>.</summary>
    /// <exception cref="ObjectDisposedException">The loan has ended.</exception>
    public void Return() => BodyLoan.Return(Payload.Content);

    /// <summary>Compares reference and payload.</summary>
    public bool Equals(BatchBody? other) => other is not null && Reference == other.Reference && Payload == other.Payload;

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)Reference.TraceHash);
}
