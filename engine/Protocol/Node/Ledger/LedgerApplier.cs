using Akka.Actor;
using Aurigraph.Applications.Records;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Events;
using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Node.Transactions;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>Applies committed entries in log order, and reports them to its owner. Changes the state in memory;
/// <see cref="LedgerCheckpoints"/> writes it. Stops applying while the write buffers are full.</summary>
/// <remarks>Runs on the actor that owns it, which receives the completions of disk and CPU. Reports wait in a queue, so a call never
/// re-enters the owner.</remarks>
internal sealed partial class LedgerApplier(NodeSettings settings, NodePorts ports, IActorRef owner)
{
    private readonly LedgerCheckpoints _checkpoints = new(settings, ports, owner);
    private readonly Queue<LedgerReport> _reports = new();

    // Reads wait for their index; captures and queries wait until the balances match the book.
    private readonly List<ReadValue> _reads = [];
    private readonly List<NodeId> _captureRequests = [];
    private readonly StateQueries _queries = new();

    // A snapshot replaces all three. The balances are null if the node keeps no accounts, and the records if it keeps none.
    private LedgerBook _book = LedgerBook.Of(settings, ports.State.Recover() ?? LedgerState.Empty);
    private ILedgerBalances? _balances;
    private LedgerRecords? _records;

    // Only on a node that admits transactions. A snapshot replaces it, because an overtaken job may still use it.
    private OutcomeFinder? _outcomes;

    // Null until a batch has calls. A snapshot drops it for the same reason.
    private CallExecutor? _executor;

    // Of the batch that is being executed. A snapshot replaces it too.
    private BatchHeads _heads = new();

    // The first entry of the backlog while it waits for its body or its job; otherwise zero. A completion for another index was overtaken
    // by a snapshot.
    private LogIndex _applying;

    // Whether that job may be changing balances on another thread.
    private bool _computing;

    // Whether a snapshot is replacing the balances from disk. Nothing is applied or captured meanwhile.
    private bool _restoring;

    // A snapshot that waits for an overtaken job, because it is loaded into the accounts that the job changes.
    private SnapshotDurable? _waitingSnapshot;

    // What the probe was told last.
    private bool _stalled;

    /// <summary>Learns how far the ledger has come.</summary>
    public LedgerProgress Progress { get; init; } = new();

    /// <summary>Committed entries after the book's last one. An entry stays first until it is applied.</summary>
    private LedgerBacklog Backlog => field ??= new LedgerBacklog(LookUp, settings.Slowdown)
    {
        GroupTransactionsMax = Math.Min(
            settings.Constants.Of(NodeConstant.LookupGroupTransactions, CommittedStream.GroupTransactionsMax),
            settings is { Records.HasRecords: true, Mix: { } mix }
                ? new NamedRecords(settings.Application!, settings.Schedule).CallsPerBatch(mix) : settings.Records.BatchCallsMax),
    };

    /// <summary>The hash of all balances and records; null if the node keeps no accounts.</summary>
    private ulong? ValuesHash => _balances?.Hash + (_records?.Totals.Hash ?? 0);

    /// <summary>Opens the balances, if the node keeps any. Call it before anything else.</summary>
    public void Start()
    {
        if (settings.KeepsAccounts)
            _balances = OpenBalances();
        if (ports.State.Records is not null)
            _records = OpenRecords(ports.State.Recover() ?? LedgerState.Empty);
        _outcomes = NewOutcomes();
        Witness(ValuesHash);
    }

    private LedgerRecords? OpenRecords(LedgerState state) =>
        ports.State.Records is { } store ? new LedgerRecords(settings, store, state.Records, owner) : null;

    private OutcomeFinder? NewOutcomes() => settings is { IsOrigin: true, KeepsAccounts: true }
        ? new OutcomeFinder(settings.Self, settings.Accounts!, settings.KeptOutcomes, settings.Constants) : null;

    private ILedgerBalances OpenBalances()
    {
        if (ports.State.Balances is { } stored)
            return new BalancesOnDisk(settings, stored, owner);
        var accounts = new AccountBook(settings.Accounts!)
        {
            Changed = settings.AmendedWordsMax is { } words ? new ChangedWords(words) : null,
        };
        if (ports.State.Whole is not null)
            accounts.ReserveForFreezing();
        ports.State.ReadAccounts(accounts);
        return InMemory(accounts);
    }

    /// <summary>Takes the next report; null if there is none. The owner takes all of them at the end of each message.</summary>
    public LedgerReport? TakeReport() => _reports.TryDequeue(out LedgerReport? report) ? report : null;

    /// <summary>Applies committed entries. An <see cref="EntryApplied"/> follows for each, alone or with others.</summary>
    /// <param name="entries">The entries, in log order.</param>
    /// <param name="at">When the node learned that they are committed.</param>
    public void Commit(ReadOnlySpan<LogEntry> entries, VirtualTime at)
    {
        foreach (LogEntry entry in entries)
            Add(new BacklogEntry(entry, at));
        Work();
    }

    /// <summary>Takes the next committed entry. Call <see cref="Work"/> after the last one of a commit.</summary>
    public void Add(BacklogEntry next)
    {
        if (next.Entry.Index > _book.Applied)
            Backlog.Enqueue(next);
    }

    /// <summary>Applies the next entries at once and without reports, on a node that does not execute transactions.</summary>
    public void Follow(ReadOnlySpan<LogEntry> entries)
    {
        foreach (LogEntry entry in entries)
            Apply(entry);
        CheckpointIfDue();
    }

    /// <summary>Requests a value. A <see cref="ValueRead"/> follows.</summary>
    public void Read(ReadValue read)
    {
        _reads.Add(read);
        AnswerReads();
    }

    /// <summary>Takes in a message of the owner. Returns false if it completes none of the ledger's requests.</summary>
    public bool Receive(object message)
    {
        switch (message)
        {
            case BatchApplied applied:
                // Ignore a batch that a snapshot has overtaken; the snapshot includes it.
                if (applied.Index == _applying)
                    OnExecuted(applied);
                else if (_waitingSnapshot is { } waiting)
                    LoadSnapshot(waiting);
                return true;
            case CheckpointDurable kept:
                _checkpoints.OnDurable(kept);
                _reports.Enqueue(new StateDurable(kept.State.Applied));
                if (_checkpoints.IsHalfFull)
                    Checkpoint();
                Work();
                return true;
            case BodyFetched fetched:
                if (fetched.Index == _applying)
                    OnFetched(fetched.Body);
                return true;
            case ReadAccount request:
                _queries.Add(request);
                AnswerQueries();
                return true;
            case ReadRecord request:
                _queries.Add(request);
                AnswerQueries();
                return true;
            case RecordFetched read:
                if (read.Source == _records)
                    read.Request.AnswerWith(read.Values[0], read.Applied);
                else
                    read.Request.Answer(null);
                return true;
            case AccountFetched read:
                bool isCurrent = read.Source == _balances && !_restoring;
                read.Request.Answer(isCurrent ? read.Readings() : null);
                return true;
            case LookupGroup group:
                group.IsDone = --group.Awaited == 0;
                Work();
                return true;
            case SnapshotDurable kept:
                if (_restoring && ports.State.Balances is { } stored)
                    _balances = new BalancesOnDisk(settings, stored, owner);
                _restoring = false;
                _reports.Enqueue(new StateRestored(kept.State, kept.Dropped));
                Work();
                return true;
            default:
                return false;
        }
    }

    private void OnFetched(BatchBody body)
    {
        _applying = LogIndex.Zero;
        Backlog.Supply(body);
        Work();
    }

    private void OnExecuted(BatchApplied applied)
    {
        _applying = LogIndex.Zero;
        _computing = false;
        if (applied.Execution is { } execution)
            CompleteExecution(applied.Index, execution);
        Finish(Backlog.Dequeue());
        SendState();
        AnswerQueries();
        Work();
    }

    private void AnswerQueries()
    {
        if (_restoring)
            _queries.Refuse();
        else if (!_computing)
            _queries.Answer(_balances, _records, _book.Applied);
    }

    private void CompleteExecution(LogIndex index, Execution execution)
    {
        _book.Deploy(execution);
        ports.Probe.On(new Executed(settings.Self, index, execution.Content, execution.Size, execution.Repeated)
        {
            Batch = execution.Body.Reference.Id,
            Results = execution.Results,
            Outcomes = _balances is null ? null : OutcomeTally.Of(execution, settings.Accounts!),
            Effects = execution.Effects,
            Contracts = execution.Deployed.Length == 0 ? null : _book.Contracts,
        });
    }

    /// <summary>Applies as many entries as it can.</summary>
    public void Work()
    {
        ApplyShortBatches();
        while (!_restoring && _applying == LogIndex.Zero && Backlog.TryPeek(out BacklogEntry next))
        {
            (int count, long bytes) = WorkOf(next.Entry);
            if (count == 0)
            {
                Finish(Backlog.Dequeue());
                continue;
            }
            SetStalled(_checkpoints.IsBufferFull(StateBytesOf(next.Entry)));
            if (_stalled)
                Checkpoint(); // Only its completion makes room, and it may not be due yet.
            else if (next.Entry.Payload is BatchPayload { Body: null } batch)
                Fetch(_applying = next.Entry.Index, batch.Reference);
            else if (Backlog.LookAhead())
                Execute(next.Entry, new ComputeJob(ComputeKind.Apply, count, bytes, settings.ApplyParallelism));
            return;
        }
    }

    private bool LookUp(ReadOnlySpan<BacklogEntry> entries, LookupGroup group)
    {
        bool hasAccounts = _balances?.Fetch(entries, group) ?? ports.State.LookUp(group.Transactions, entries.Length, owner, group);
        bool hasRecords = _records?.Fetch(entries, group) ?? true;
        group.Awaited = (hasAccounts ? 0 : 1) + (hasRecords ? 0 : 1);
        return group.Awaited == 0;
    }

    /// <summary>Applies the next batches in this handler while their work together is short, and reports them as one list. The batch
    /// after them becomes a job, so other messages get their turn.</summary>
    private void ApplyShortBatches()
    {
        if (_applying != LogIndex.Zero || _restoring)
            return;
        List<EntryApplied>? group = null;
        (long items, long bytes) = (0, 0);
        while (Backlog.TryPeek(out BacklogEntry next) && next.Entry.Payload is BatchPayload { Body: { } body })
        {
            BatchReference batch = body.Reference;
            if (!ports.Compute.IsShort(ComputeKind.Apply, items + batch.Count, bytes + batch.Bytes) || WorkOf(next.Entry).Count == 0
                || HasCalls(body) || _checkpoints.IsBufferFull(StateBytesOf(next.Entry)) || !Backlog.LookAhead())
                break;
            (items, bytes) = (items + batch.Count, bytes + batch.Bytes);
            SetStalled(false);
            ExecuteNow(next.Entry.Index, body);
            (group ??= []).Add(Record(Backlog.Dequeue()));
            if (_checkpoints.IsHalfFull)
                Checkpoint();
        }
        if (group is null)
            return;
        ports.Compute.Charge(new ComputeJob(ComputeKind.Apply, items, bytes, 1) { Bodies = group.Count });
        Report(new EntriesApplied(group));
        SendState();
    }

    /// <summary>Reads a body from the log. Bodies written before a restart are no longer in memory.</summary>
    private void Fetch(LogIndex index, BatchReference reference) =>
        ports.Log.ReadBodies([reference], owner, bodies => new BodyFetched(
            index,
            bodies.Count > 0
                ? bodies[0]
                : throw new InvariantException(
                    settings.Self, $"the log does not have the body of {reference}, which entry {index} refers to")));

    private void ExecuteNow(LogIndex index, BatchBody body)
    {
        if (Prepare(index, body) is not { } execution)
            return;
        if (_balances is not null)
            ApplyTo(_balances, _outcomes, execution);
        CompleteExecution(index, execution);
    }

    /// <summary>Executes an entry as a job. Requests for the state wait until it is done, since the balances change meanwhile.</summary>
    private void Execute(LogEntry entry, ComputeJob job)
    {
        _applying = entry.Index;
        Execution? execution = null;
        if (entry.Payload is BatchPayload { Body: { } body })
        {
            execution = Prepare(entry.Index, body);
            job = job with { Batch = body, HasCalls = execution is null ? HasCalls(body) : execution.Executor is not null };
        }
        if (_balances is not null && execution is not null)
        {
            _computing = true;
            job = job with { Work = Applying(_balances, _outcomes, execution) };
        }
        ports.Compute.Run(job, owner, new BatchApplied(entry.Index, execution));
    }

    // A lambda in the caller would allocate its closure on every call, also where there are no balances.
    private static Action<int, int> Applying(ILedgerBalances balances, OutcomeFinder? outcomes, Execution execution) =>
        (_, _) => ApplyTo(balances, outcomes, execution);

    /// <summary>With the user's own application, even a plain transfer must reach the executor, which fails it.</summary>
    private bool HasCalls(BatchBody body, bool mayHaveMarks = true) =>
        settings.Application is not null || body.Reference.CallKinds.Count > 0
        || (mayHaveMarks && Call.IsIn(body.Payload.Content.Span, (int)settings.Origin.TransactionBytes));

    /// <summary>Returns null if there are neither transactions with content nor balances.</summary>
    private Execution? Prepare(LogIndex index, BatchBody body)
    {
        if (!body.IsMaterialised && _balances is null)
            return null;
        _records?.BeginBatch();
        int size = (int)settings.Origin.TransactionBytes;
        var execution = new Execution(body, size, _heads.Read(body.Payload.Content.Span, size))
        {
            Index = index,
            Executor = HasCalls(body, _heads.HasMarks) ? _executor ??= new(settings, ports.Compute, ports.Calls, _records) : null,
        };
        // Ordered nonces take the place of the book's memory of recent transfers.
        if (settings.Accounts is not { HasNonces: true })
            _book.Prepare(execution);
        return execution;
    }

    private static void ApplyTo(ILedgerBalances balances, OutcomeFinder? outcomes, Execution execution)
    {
        balances.Apply(execution);
        execution.Results = outcomes?.Follow(execution) ?? [];
        execution.FindDeployments();
    }

    /// <summary>Returns the number and size of the transactions to execute; an operation counts as one transaction. Returns 0 if the entry
    /// changes nothing or this node does not execute transactions.</summary>
    private (int Count, long Bytes) WorkOf(LogEntry entry) => entry.Payload switch
    {
        _ when !settings.Executes => (0, 0),
        BatchPayload { Reference: var reference } when _book.IsNew(reference.Id) => (reference.Count, reference.Bytes),
        OperationPayload operation => (1, operation.Size),
        _ => (0, 0),
    };

    /// <summary>Returns how many bytes of state an entry changes. A node that does not execute transactions changes only the mark of the
    /// origin.</summary>
    private long StateBytesOf(LogEntry entry) => entry.Payload switch
    {
        BatchPayload { Reference: var reference } =>
            settings.Executes ? reference.Count * settings.StateBytesPerTransaction.Bytes : WireFormat.Reference,
        _ => entry.Size,
    };

    private long ModelledRecordBytesOf(LogEntry entry) =>
        entry.Payload is BatchPayload batch ? (long)(batch.Reference.Count * settings.RecordBytesPerTransaction) : 0;

    private void Finish(BacklogEntry next) => Report(Record(next));

    private EntryApplied Record(BacklogEntry next) => new(next.Entry, next.At) { Result = Apply(next.Entry) };

    /// <summary>Reports applied entries, and does what waited for them.</summary>
    private void Report(LedgerReport applied)
    {
        _reports.Enqueue(applied);
        AnswerReads();
        CheckpointIfDue();
    }

    private StoreResult? Apply(LogEntry entry)
    {
        bool applied = _book.Apply(entry, out StoreResult? result);
        Progress.Applied = entry.Index;
        _balances?.CompleteEntry(entry.Index);
        _checkpoints.OnRecordsChanged(_records?.CompleteEntry(entry.Index) ?? (applied ? ModelledRecordBytesOf(entry) : 0));
        if (applied && ValuesHash is { } hash)
            ports.Probe.On(new BalancesChanged(settings.Self, entry.Index, hash));
        ports.Probe.On(new Applied(settings.Self, entry.Index, (entry.Payload as BatchPayload)?.Reference, !applied, _book.Hash));
        Witness(ValuesHash);
        if (applied)
            _checkpoints.OnChanged(StateBytesOf(entry));
        if (entry.Payload is ConfigurationChange)
            _checkpoints.OnMembersChanged();
        return result;
    }

    /// <summary>Tells the witness which point the ledger has reached.</summary>
    /// <param name="valuesHash">The hash of the balances and records at the book's index; null if there are none yet.</param>
    private void Witness(ulong? valuesHash) => ports.Witness?.OnReached(_book.Point(valuesHash), _book.CoversContent);

    private void CheckpointIfDue()
    {
        if (_checkpoints.IsDue)
            Checkpoint();
    }

    /// <summary>Answers reads whose index has been applied, in the order of the requests.</summary>
    private void AnswerReads()
    {
        if (_reads.Count == 0)
            return;
        foreach (ReadValue look in _reads.Where(l => l.Index <= _book.Applied))
            _reports.Enqueue(new ValueRead(look.Read, _book.Read(look.Key)));
        _reads.RemoveAll(l => l.Index <= _book.Applied);
    }

    private void SetStalled(bool stalled)
    {
        if (stalled != _stalled)
            ports.Probe.On(new ApplyStalled(settings.Self, stalled));
        _stalled = stalled;
    }

    private void Checkpoint()
    {
        // While a batch is being applied, the balances may be ahead of the book.
        if (_balances is null || _applying == LogIndex.Zero)
            _checkpoints.Begin(_book, _balances, _records);
    }

    private BalancesInMemory InMemory(AccountBook accounts) =>
        new(settings.Self, accounts, ports.State, (int)settings.Origin.TransactionBytes, owner);

    private sealed record BatchApplied(LogIndex Index, Execution? Execution);

    private sealed record BodyFetched(LogIndex Index, BatchBody Body);
}

/// <summary>Requests the value of a key in the store, once the state includes an index.</summary>
/// <param name="Read">Identifies the read to the caller.</param>
/// <param name="Key">The key.</param>
/// <param name="Index">The index.</param>
internal sealed record ReadValue(long Read, string Key, LogIndex Index);
