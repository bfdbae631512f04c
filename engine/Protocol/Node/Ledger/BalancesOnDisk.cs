using Akka.Actor;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>Keeps balances on disk. Looks up those that a batch refers to before the batch is applied, and writes changes with the next
/// checkpoint. Memory use depends on the batches in progress, not on the number of accounts.</summary>
/// <param name="settings">The settings of the node.</param>
/// <param name="store">The balances on disk.</param>
/// <param name="ledger">The actor that runs the ledger.</param>
internal sealed class BalancesOnDisk(NodeSettings settings, IBalanceStore store, IActorRef ledger) : ILedgerBalances
{
    private readonly WorkingBalances _working = new(settings.Accounts!, store.Hash);
    private readonly SortedDictionary<LogIndex, BalanceLookup> _lookups = [];
    private readonly Queue<BalanceChanges> _durable = new();
    private readonly int _size = (int)settings.Origin.TransactionBytes;
    private long _begun;
    private long _used;

    /// <inheritdoc/>
    public ulong Hash => _working.Hash;

    /// <inheritdoc/>
    public bool CanCaptureWhileApplying => true;

    /// <inheritdoc/>
    public bool Fetch(LogIndex index, BatchBody body)
    {
        Settle();
        if (!_lookups.TryGetValue(index, out BalanceLookup? lookup))
        {
            lookup = new BalanceLookup(++_begun,
                BalanceLookup.AccountsIn(body.Payload.Content.Span, _size, settings.Accounts!, _working.Holds));
            _lookups.Add(index, lookup);
            if (!lookup.IsDone)
                store.Read(lookup.Accounts, lookup.Balances, ledger, new BalancesFetched(index, lookup));
        }
        return lookup.IsDone;
    }

    /// <inheritdoc/>
    public void Apply(LogIndex index, BatchBody body)
    {
        _working.Take(_lookups[index]);
        _working.Apply(body.Payload.Content.Span, _size);
    }

    /// <inheritdoc/>
    public void CompleteEntry(LogIndex index)
    {
        if (!_lookups.Remove(index, out BalanceLookup? lookup))
            return;
        _used = lookup.Serial;
        _working.Release(lookup);
    }

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, long bytes)
    {
        Settle();
        if (_working.SumChange != 0)
            throw new InvariantException(settings.Self,
                $"transfers did not conserve money: up to entry {state.Applied}, the sum of balances changed by {_working.SumChange}");
        BalanceChanges changes = _working.TakeChanges();
        store.Checkpoint(state, changes, bytes, ledger, new CheckpointDurable(state) { Changes = changes, Balances = this });
    }

    /// <summary>Only queues the changes, since a compute job may be using the balances.</summary>
    public void OnCheckpointDurable(BalanceChanges changes) => _durable.Enqueue(changes);

    /// <summary>Returns the last written state instead of the current one. The log still has all entries after it.</summary>
    public void Capture(LedgerState state, NodeId taker) =>
        store.TakeImage(ledger, image => new StateCaptured(image?.State ?? LedgerState.Empty, taker) { Image = image });

    private void Settle()
    {
        while (_durable.TryDequeue(out BalanceChanges? changes))
            _working.OnCheckpointDurable(changes, _begun, _used);
    }
}
