using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Ledger;

/// <summary>Remembers the most recent transfers, so that a repeated one has no effect, even in another batch or from another origin.
/// Transfers are equal if payer, payee, amount and nonce are; the signature does not matter. This is part of the replicated state, so all
/// nodes remember the same transfers. Not thread-safe.</summary>
public sealed class RecentTransfers
{
    /// <summary>Maximum number of remembered transfers. They take 256 KB in a checkpoint or snapshot.</summary>
    public const int Capacity = 8_192;

    private readonly HashSet<Transfer> _known = [];
    private readonly Queue<Transfer> _order = new();
    private readonly List<Transfer> _forgotten = [];
    private int _uncommitted;

    /// <summary>Starts with the transfers of a state.</summary>
    /// <param name="oldestFirst">At most <see cref="Capacity"/> transfers.</param>
    public RecentTransfers(IReadOnlyList<Transfer> oldestFirst)
    {
        foreach (Transfer transfer in oldestFirst)
            TryAdd(transfer);
        Commit();
    }

    /// <summary>The transfers remembered as of the last applied entry, oldest first. Excludes those of the batch that is being
    /// executed.</summary>
    public IReadOnlyList<Transfer> OldestFirst => _order.Count == 0 ? [] : [.. _forgotten, .. _order.Take(_order.Count - _uncommitted)];

    /// <summary>Remembers a transfer that is about to be executed, and forgets the oldest one if there are too many.</summary>
    /// <returns>False if the transfer was already executed and must not be executed again.</returns>
    public bool TryAdd(in Transfer transfer)
    {
        if (!_known.Add(transfer))
            return false;
        _order.Enqueue(transfer);
        _uncommitted++;
        if (_order.Count > Capacity)
            Forget(_order.Dequeue());
        return true;
    }

    /// <summary>Marks the transfers added so far as part of an applied entry.</summary>
    public void Commit()
    {
        if (_uncommitted == 0)
            return;
        _forgotten.Clear();
        _uncommitted = 0;
    }

    private void Forget(in Transfer oldest)
    {
        _known.Remove(oldest);
        _forgotten.Add(oldest);
    }
}
