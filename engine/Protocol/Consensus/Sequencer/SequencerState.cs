using System.Buffers.Binary;
using Aurigraph.Consensus.Durability;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Sequencer;

/// <summary>What a member must remember besides its log.</summary>
/// <param name="Term">The latest term it has seen.</param>
/// <param name="Commit">An index known to be committed.</param>
public sealed record SequencerState(Term Term, LogIndex Commit) : ProtocolState(Term, Commit)
{
    private const int StoredSize = 16;

    /// <inheritdoc/>
    public override byte Number => SequencerProtocol.Instance.StateNumber;

    /// <inheritdoc/>
    public override int Size => StoredSize;

    /// <inheritdoc/>
    public override void Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteInt64LittleEndian(bytes, Term.Value);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[8..], Commit.Value);
    }

    /// <inheritdoc/>
    public override string ToString() => $"term {Term}, commit {Commit}";

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are not such a record.</exception>
    internal static SequencerState Read(ReadOnlySpan<byte> bytes) => bytes.Length >= StoredSize
        ? new SequencerState(
            new Term(BinaryPrimitives.ReadInt64LittleEndian(bytes)), new LogIndex(BinaryPrimitives.ReadInt64LittleEndian(bytes[8..])))
        : throw new FormatException("A record of term and commit index is cut off.");
}
