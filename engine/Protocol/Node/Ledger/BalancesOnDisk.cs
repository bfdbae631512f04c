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
    private readonly Queue<(LogIndex Last, BalanceLookup Lookup)> _lookups = new();

    [KeptAtRest(2)]
    private readonly Queue<BalanceChanges> _durable = new();

    private readonly int _size = (int)settings.Origin.TransactionBytes;
    private long _begun;
    private long _taken;
    private long _used;

    /// <inheritdoc/>
    public ulong Hash => _working.Hash;

    /// <inheritdoc/>
    public bool CanCaptureWhileApplying => true;

    /// <inheritdoc/>
    public bool Fetch(ReadOnlySpan<BacklogEntry> entries, LookupGroup group)
    {
        Settle();
        List<ReadOnlyMemory<byte>> batches = new(entries.Length);
        foreach (BacklogEntry next in entries)
        {
            if (next.Entry.Payload is BatchPayload { Body: { } body })
                batches.Add(body.Payload.Content);
        }
        long[] named = BalanceLookup.AccountsIn(batches, _size, settings.Accounts!, _working.Holds);
        var lookup = new BalanceLookup(++_begun, named, settings.Accounts!.Width);
        _lookups.Enqueue((group.Last, lookup));
        if (lookup.Accounts.IsEmpty || store.TryReadCached(lookup.Accounts.Span, lookup.Balances.Span))
            return true;
        store.Read(lookup.Accounts, lookup.Balances, ledger, group, batches.Count);
        return false;
    }

    /// <inheritdoc/>
    public void Apply(Execution execution)
    {
        BalanceLookup lookup = _lookups.Peek().Lookup;
        if (_taken != lookup.Serial)
            _working.Take(lookup);
        _taken = lookup.Serial;
        if (settings.Accounts!.HasNonces)
            execution.SkipUsedNonces(_working);
        if (execution.Executor is { } executor)
            executor.Run(execution, _working);
        else
            _working.Apply(execution.Content.Span, _size, execution.Failed);
    }

    /// <inheritdoc/>
    public void Read(ReadAccount request, LogIndex applied)
    {
        var fetched = new AccountFetched(request, this, applied, _working.Find, settings.Accounts!.Width);
        if (fetched.Missing.Length == 0)
            request.Answer(fetched.Readings());
        else
            store.Read(fetched.Missing, fetched.Balances, ledger, fetched);
    }

    /// <inheritdoc/>
    public void CompleteEntry(LogIndex index)
    {
        if (_lookups.Count == 0 || _lookups.Peek().Last != index)
            return;
        BalanceLookup lookup = _lookups.Dequeue().Lookup;
        _used = lookup.Serial;
        _working.Release(lookup);
    }

    /// <inheritdoc/>
    public void Checkpoint(LedgerState state, long bytes)
    {
        Settle();
        if (_working.SumChange != 0 && settings.Accounts!.KeepsTotal)
            throw new InvariantException(settings.Self,
                $"transfers did not conserve money: up to entry {state.Applied}, the sum of balances changed by {_working.SumChange}");
        BalanceChanges changes = _working.TakeChanges();
        store.Checkpoint(state, changes, bytes, ledger, new CheckpointDurable(state) { Changes = changes, Balances = this });
    }

    /// <summary>Only queues the changes, since a compute job may be using the balances.</summary>
    public void OnCheckpointDurable(BalanceChanges changes) => _durable.Enqueue(changes);

    /// <summary>Returns the last written state instead of the current one. The log still has all entries after it.</summary>
    public void Capture(LedgerState state, NodeId taker) => store.TakeImage(ledger, image => StateCaptured.Of(image, taker));

    private void Settle()
    {
        while (_durable.TryDequeue(out BalanceChanges? changes))
            _working.OnCheckpointDurable(changes, _begun, _used);
    }
}
