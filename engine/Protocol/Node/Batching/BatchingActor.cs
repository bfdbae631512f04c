using Akka.Actor;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Dissemination;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Batching;

/// <summary>Collects admitted transactions into batches, in one of two modes.</summary>
/// <remarks>By age, a batch closes at the first of three limits: transactions, bytes, or the age of its first transaction. With a limit on
/// unfinished batches, a batch closes as soon as fewer than that are unfinished, and takes as many waiting transactions as the limits on
/// transactions and bytes allow. In both modes, the records that a batch names have a limit too.</remarks>
internal sealed class BatchingActor(NodeSettings settings, NodePorts ports, IActorRef origin) : UntypedActor
{
    private readonly OriginSettings _settings = settings.Origin;

    // The batches whose digests are being computed; null if they may overtake each other. The mempool bounds them.
    private readonly Turns<BatchDigested>? _turns = settings.Origin.KeepsOrder ? new() : null;

    // With a limit on unfinished batches: the transactions that are in no batch yet. The mempool bounds them.
    private readonly LinkedList<TransactionGroup> _waiting = new();

    // Null if the application has no records.
    private readonly BatchRecords? _records = settings.Records.HasRecords ? new(settings) : null;

    // The open batch.
    private List<TransactionGroup> _groups = [];
    private int _count;

    [KeptAtRest(0)]
    private long _bytes;

    private int _underWay;
    private long _closed;

    // When the open batch is old enough, and when the timer fires; Never if none is armed.
    private VirtualTime _closesAt;
    private VirtualTime _timerAt = VirtualTime.Never;

    /// <summary>How far the node's ledger has come; null if that is not known.</summary>
    public LedgerProgress? Progress { get; init; }

    private int TransactionsMax => _settings.BatchTransactions;

    private bool ClosesByAge => _settings.BatchesUnderWay == 0;

    /// <inheritdoc/>
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case TransactionGroup group:
                group.AdmittedAt = ports.Clock.Now;
                Add(group);
                break;
            case BatchSettled:
                _underWay--;
                CloseWaiting();
                break;
            case BatchAged aged:
                // Ignore stale timers.
                if (aged.Due == _timerAt)
                    OnTimer(aged.Due);
                break;
            case BatchDigested digested:
                if (_turns is null)
                    HandOver(digested);
                _turns?.Complete(digested.Turn, digested);
                while (_turns?.Take() is { } next)
                    HandOver(next);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void HandOver(BatchDigested digested)
    {
        digested.Batch.ClosedAt = ports.Clock.Now;
        digested.Batch.Number = ++_closed;
        ports.Probe.On(new BatchClosed(settings.Self, digested.Batch, digested.Cause));
        digested.Batch.ShareBody();
        origin.Tell(digested.Batch);
    }

    private void Add(TransactionGroup group)
    {
        if (!ClosesByAge)
        {
            _waiting.AddLast(group);
            CloseWaiting();
            return;
        }
        for (TransactionGroup? rest = group; rest is not null;)
        {
            bool opens = _count == 0;
            rest = Fill(rest);
            if (opens)
                StartAgeing(_groups[0]);
            bool hasRoom = _count < TransactionsMax && _bytes + _settings.MeanBytes <= _settings.BatchBytes.Bytes;
            if (rest is not null || !hasRoom)
                Close(Full);
        }
    }

    private BatchCloseReason Full => _count == TransactionsMax ? BatchCloseReason.Transactions : BatchCloseReason.Bytes;

    /// <summary>Adds as many transactions to the open batch as fit, and returns the others. An empty batch takes at least one.</summary>
    private TransactionGroup? Fill(TransactionGroup group)
    {
        int byBytes = group.CountWithin(_settings.BatchBytes.Bytes - _bytes, _settings.TransactionBytes);
        int room = Math.Min(TransactionsMax - _count, Math.Max(byBytes, _count == 0 ? 1 : 0));
        room = _records?.Take(group, Math.Min(room, group.Count), Progress?.Applied ?? LogIndex.Zero) ?? room;
        if (room == 0)
            return group;
        _groups.Add(group.Take(room));
        (_count, _bytes) = (_count + room, _bytes + group.BytesOfFirst(room, _settings.TransactionBytes));
        return room < group.Count ? group.Part(room, group.Count - room) : null;
    }

    /// <summary>Closes batches while the limit on unfinished batches allows. Some transactions may remain for the next batch.</summary>
    private void CloseWaiting()
    {
        while (_waiting.First is { } first && _underWay < _settings.BatchesUnderWay)
        {
            TransactionGroup? rest = Fill(first.Value);
            if (rest is null)
                _waiting.RemoveFirst();
            else
                first.Value = rest;
            if (rest is null && _waiting.Count > 0)
                continue;
            _underWay++;
            Close(rest is null ? BatchCloseReason.Waiting : Full);
        }
    }

    /// <summary>Starts the timer for the age of a batch. The age counts from when the first transaction of the group was due; the group was
    /// handed over when its last one was due, one span later.</summary>
    private void StartAgeing(TransactionGroup first)
    {
        _closesAt = ports.Clock.Now + (_settings.BatchDelay - Duration.Min(first.Span, first.GatheredFor ?? first.Span));
        if (_closesAt < _timerAt)
            ArmTimer();
    }

    /// <summary>One timer serves all batches: a batch that closes because it is full leaves it to the next one.</summary>
    private void OnTimer(VirtualTime due)
    {
        _timerAt = VirtualTime.Never;
        if (_count > 0 && _closesAt <= due)
            Close(BatchCloseReason.Delay);
        else if (_count > 0)
            ArmTimer();
    }

    private void ArmTimer()
    {
        _timerAt = _closesAt;
        // The clock may have jumped back.
        var left = Duration.Min(_closesAt - ports.Clock.Now, _settings.BatchDelay);
        if (left <= Duration.Zero)
            Self.Tell(new BatchAged(_timerAt));
        else
            Context.System.Scheduler.ScheduleTellOnce(left.ToTimeSpan(), Self, new BatchAged(_timerAt), Self);
    }

    private void Close(BatchCloseReason cause)
    {
        var batch = new OriginBatch(_groups, _count, _bytes);
        (_groups, _count, _bytes) = ([], 0, 0);
        _records?.Clear();
        ports.Compute.Run(
            new ComputeJob(ComputeKind.CloseBatch, batch.Count, batch.Bytes, 1, batch.IsMaterialised ? Assembling(batch) : null),
            Self, new BatchDigested(batch, cause, _turns?.Begin() ?? 0));
    }

    private Action<int, int> Assembling(OriginBatch batch) => (_, _) => batch.Assemble(ports.Bodies);

    private sealed record BatchAged(VirtualTime Due);

    private sealed record BatchDigested(OriginBatch Batch, BatchCloseReason Cause, long Turn);
}
