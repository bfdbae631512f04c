using Aurigraph.Units;

namespace Aurigraph.Consensus.Durability;

/// <summary>What a member must remember besides its log. Each protocol has its own record. Immutable.</summary>
/// <param name="Term">The latest term that the member has seen.</param>
/// <param name="Commit">An index known to be committed. It may lag, because it is written only along with other changes.</param>
public abstract record ProtocolState(Term Term, LogIndex Commit)
{
    /// <summary>The number of the record's format on disk, above 0. Each protocol has its own; see
    /// <see cref="OrderingProtocols"/>.</summary>
    public abstract byte Number { get; }

    /// <summary>The size of the record in bytes.</summary>
    public abstract int Size { get; }

    /// <summary>Writes the record.</summary>
    /// <param name="bytes">At least <see cref="Size"/> bytes.</param>
    public abstract void Write(Span<byte> bytes);
}
