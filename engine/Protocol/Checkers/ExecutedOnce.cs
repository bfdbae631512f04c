using Aurigraph.Units;

namespace Aurigraph.Checkers;

/// <summary>Checks that a transaction takes effect at only one log entry, on every node and after every restart. Remembers the last
/// <see cref="RememberedMax"/> transactions.</summary>
internal sealed class ExecutedOnce
{
    /// <summary>The number of transactions remembered.</summary>
    public const int RememberedMax = 1 << 20;

    // The entry at which each remembered transaction took effect.
    private readonly Dictionary<UInt128, LogIndex> _entryOf = [];

    // The keys of _entryOf, oldest first.
    private readonly Queue<UInt128> _order = new();

    /// <summary>Checks a transaction that a node executed. Returns the violation, if any.</summary>
    /// <param name="node">The node.</param>
    /// <param name="index">The entry that orders the transaction's batch.</param>
    /// <param name="transaction">Identifies the transaction.</param>
    public string? Executed(NodeId node, LogIndex index, UInt128 transaction)
    {
        if (_entryOf.TryGetValue(transaction, out LogIndex first))
        {
            return first == index
                ? null
                : $"executed once: {node} executed transaction {transaction:x} at entry {index}, but it took effect at entry {first}";
        }
        _entryOf.Add(transaction, index);
        _order.Enqueue(transaction);
        if (_order.Count > RememberedMax)
            _entryOf.Remove(_order.Dequeue());
        return null;
    }

    /// <summary>Checks the transactions of a batch that a node executed. Returns the first violation, if any.</summary>
    public string? ExecutedTogether(NodeId node, LogIndex index, IReadOnlyList<UInt128> transactions)
    {
        if (transactions.Distinct().Count() < transactions.Count)
            return $"executed once: {node} executed a transaction twice at entry {index}";
        foreach (UInt128 transaction in transactions)
        {
            if (Executed(node, index, transaction) is { } broken)
                return broken;
        }
        return null;
    }
}
