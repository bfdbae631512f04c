using System.Buffers.Binary;
using Aurigraph.Consensus.Durability;
using Aurigraph.Units;

namespace Aurigraph.Consensus.Raft.Durability;

/// <summary>What a member must remember besides its log (Raft paper, figure 2, persistent state).</summary>
/// <param name="Term">The latest term it has seen.</param>
/// <param name="VotedFor">The candidate it voted for in that term, or <see cref="NodeId.None"/>.</param>
/// <param name="Commit">An index known to be committed. It may lag, because it is written only along with other changes.</param>
public sealed record HardState(Term Term, NodeId VotedFor, LogIndex Commit) : ProtocolState(Term, Commit)
{
    private const int StoredSize = 20;

    /// <summary>The state of a member that never ran.</summary>
    public static HardState None { get; } = new(Term.Zero, NodeId.None, LogIndex.Zero);

    /// <inheritdoc/>
    public override byte Number => HyperRaftProtocol.Instance.StateNumber;

    /// <inheritdoc/>
    public override int Size => StoredSize;

    /// <inheritdoc/>
    public override void Write(Span<byte> bytes)
    {
        BinaryPrimitives.WriteInt64LittleEndian(bytes, Term.Value);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[8..], VotedFor.Key);
        BinaryPrimitives.WriteInt64LittleEndian(bytes[12..], Commit.Value);
    }

    /// <inheritdoc/>
    public override string ToString() => $"term {Term}, vote for {(VotedFor.IsNone ? "nobody" : VotedFor)}, commit {Commit}";

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are not such a record.</exception>
    internal static HardState Read(ReadOnlySpan<byte> bytes) =>
        bytes.Length >= StoredSize && NodeId.TryFromKey(BinaryPrimitives.ReadInt32LittleEndian(bytes[8..]), out NodeId votedFor)
            ? new HardState(
                new Term(BinaryPrimitives.ReadInt64LittleEndian(bytes)), votedFor,
                new LogIndex(BinaryPrimitives.ReadInt64LittleEndian(bytes[12..])))
            : throw new FormatException("A record of term, vote and commit index is cut off, or has an invalid node ID.");
}
