using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>A node executed the transactions of a batch. Raised before <see cref="Applied"/>. A journal keeps only counts.</summary>
/// <param name="Node">The node.</param>
/// <param name="Index">The entry.</param>
/// <param name="Content">The executed transactions, one after the other; empty if they are only described.</param>
/// <param name="Size">The size of a plain transfer in bytes.</param>
/// <param name="Repeated">How many were skipped because they had been executed before, or because their nonce is too old.</param>
public sealed record Executed(NodeId Node, LogIndex Index, ReadOnlyMemory<byte> Content, int Size, int Repeated)
    : NodeEvent(Node), IStoredEvent<Executed>
{
    /// <inheritdoc/>
    public static byte Number => 33;

    /// <summary>What became of its transactions; null on a node without balances.</summary>
    public OutcomeTally? Outcomes { get; init; }

    /// <summary>The batch.</summary>
    public BatchId Batch { get; init; }

    /// <summary>The result of each of its transactions, skipped ones included; empty unless this node has admitted them.</summary>
    public ReadOnlyMemory<TransferResult> Results { get; init; }

    /// <summary>With the user's own application, a hash of what each executed transaction did; otherwise empty.</summary>
    public ReadOnlyMemory<ulong> Effects { get; init; }

    /// <summary>All contracts after the batch; null if it deploys none.</summary>
    public ContractStore? Contracts { get; init; }

    /// <inheritdoc/>
    public override string Text => Repeated == 0
        ? $"executes entry {Index}" : $"executes entry {Index} and skips {EventText.Transactions(Repeated)} that it has executed before";

    /// <inheritdoc/>
    public override bool IsDetail => true;

    /// <inheritdoc/>
    public static Executed Read(NodeId node, ref EventReader fields)
    {
        var executed = new Executed(node, fields.Index(), Content: default, fields.Int(), fields.Int());
        OutcomeTally? outcomes = null;
        for (int left = fields.Int(); left > 0; left--)
            (outcomes ??= new()).Add(new OutcomeTally.KindCounts(fields.Byte(), fields.Long(), fields.Long(), fields.Long()));
        return executed with { Outcomes = outcomes };
    }

    /// <inheritdoc/>
    public void Write(EventWriter fields)
    {
        IReadOnlyList<OutcomeTally.KindCounts> kinds = Outcomes?.Kinds ?? [];
        fields.Long(Index.Value).Int(Size).Int(Repeated).Int(kinds.Count);
        foreach (OutcomeTally.KindCounts counts in kinds)
            fields.Byte(counts.Kind).Long(counts.Applied).Long(counts.Declined).Long(counts.Invalid);
    }
}
