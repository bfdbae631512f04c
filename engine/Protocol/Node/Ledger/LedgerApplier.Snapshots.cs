using Aurigraph.Node.Events;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <content>Captures the state for other nodes, and replaces it with a snapshot of theirs.</content>
internal sealed partial class LedgerApplier
{
    /// <summary>Requests the state for a node. A <see cref="StateCaptured"/> follows.</summary>
    public void Capture(NodeId node)
    {
        _captureRequests.Add(node);
        SendState();
    }

    /// <summary>Replaces the state with a snapshot, and drops waiting entries that the snapshot includes.</summary>
    public void Restore(RestoreState restore)
    {
        bool wasComputing = _computing;
        _book = LedgerBook.Of(settings, restore.State);
        ports.Probe.On(new SnapshotRestored(settings.Self, restore.State));
        ports.Witness?.OnReplaced();
        Witness(valuesHash: null);
        _applying = LogIndex.Zero;
        Backlog.ForgetLookups();
        _computing = false;
        (_outcomes, _executor, _heads) = (NewOutcomes(), null, new BatchHeads());
        _queries.Refuse();
        // The records on disk belong to the old state, too.
        _records = OpenRecords(restore.State);
        _restoring = _records is not null;
        List<LogEntry> dropped = [];
        while (Backlog.TryPeek(out BacklogEntry next) && next.Entry.Index <= restore.State.Applied)
            dropped.Add(Backlog.Dequeue().Entry);
        _checkpoints.DropChanges();
        AnswerReads();
        var kept = new SnapshotDurable(restore.State, dropped);
        if (_balances is BalancesOnDisk)
        {
            // The balances on disk belong to the old state. Look up nothing until the staged ones have replaced them.
            _restoring = true;
            ports.State.Balances!.Restore(restore.State, owner, kept);
            return;
        }
        if (ports.State.Whole is not null)
        {
            (_restoring, _waitingSnapshot) = (true, kept);
            if (!wasComputing)
                LoadSnapshot(kept);
            return;
        }
        if (restore.Accounts is { } accounts)
        {
            accounts.Expect(((BalancesInMemory)_balances!).Accounts.Settings.SetUpGain);
            _balances = InMemory(accounts);
        }
        ports.State.Restore(restore.State, restore.Accounts, restore.Bytes, owner, kept);
    }

    /// <summary>Sends the state to those who requested it, unless balances are changing.</summary>
    private void SendState()
    {
        if (_captureRequests.Count == 0 || (_balances is { CanCaptureWhileApplying: false } && _applying != LogIndex.Zero) || _restoring)
            return;
        foreach (NodeId taker in _captureRequests)
        {
            LedgerState state = _book.State();
            if (_balances is null)
                _reports.Enqueue(new StateCaptured(Sendable(state), taker));
            else
                _balances.Capture(state, taker);
        }
        _captureRequests.Clear();
    }

    /// <summary>A node with whole checkpoints sends the last one, also if its store only models accounts.</summary>
    private LedgerState Sendable(LedgerState current) =>
        settings.WholeCheckpointEntries is null ? current : ports.State.Recover() ?? LedgerState.Empty;

    /// <summary>Has the staged accounts loaded into the present book: a second one would not fit the memory of the node.</summary>
    private void LoadSnapshot(SnapshotDurable kept)
    {
        _waitingSnapshot = null;
        AccountBook accounts = ((BalancesInMemory)_balances!).Accounts;
        accounts.Changed?.Clear();
        ports.State.Whole!.Restore(kept.State, accounts, owner, kept);
    }

    private sealed record SnapshotDurable(LedgerState State, IReadOnlyList<LogEntry> Dropped);
}

/// <summary>Tells the ledger to replace its state with a snapshot.</summary>
/// <param name="State">The state of the snapshot.</param>
/// <param name="Bytes">Its size on disk in bytes.</param>
internal sealed record RestoreState(LedgerState State, long Bytes)
{
    /// <summary>The balances. Null if the run keeps none, or if they are staged on disk.</summary>
    public AccountBook? Accounts { get; init; }
}
