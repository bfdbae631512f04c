using Akka.Actor;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Dissemination;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Batching;

/// <summary>Collects admitted transactions into batches, in one of two modes.</summary>
/// <remarks>By age, a batch closes at the first of three limits: transactions, bytes, or the age of its first transaction. With a limit on
/// unfinished batches, a batch closes as soon as fewer than that are unfinished, and takes as many waiting transactions as the limits on
/// transactions and bytes allow.</remarks>
internal sealed class BatchingActor(NodeSettings settings, NodePorts ports, IActorRef origin) : UntypedActor
{
    private readonly OriginSettings _settings = settings.Origin;

    // The batches whose digests are being computed; null if they may overtake each other. The mempool bounds them.
    private readonly Turns<BatchDigested>? _turns = settings.Origin.KeepsOrder ? new() : null;

    private List<TransactionGroup> _groups = [];
    private int _count;
    private int _underWay;
    private long _closed;

    // When the open batch is old enough, and when the timer fires; Never if none is armed.
    private VirtualTime _closesAt;
    private VirtualTime _timerAt = VirtualTime.Never;

    private bool ClosesByAge => _settings.BatchesUnderWay == 0;

    private long Limit { get; } =
        Math.Min(settings.Origin.BatchTransactions, Math.Max(1, settings.Origin.BatchBytes.Bytes / settings.Origin.TransactionBytes));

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
        origin.Tell(digested.Batch);
    }

    private void Add(TransactionGroup group)
    {
        if (!ClosesByAge)
        {
            _groups.Add(group);
            _count += group.Count;
            CloseWaiting();
            return;
        }
        long limit = Limit;
        TransactionGroup? rest = group;
        while (rest is not null)
        {
            int room = (int)Math.Min(limit - _count, rest.Count);
            TransactionGroup part = rest;
            (part, rest) = room < rest.Count ? rest.Split(room) : (rest, null);
            if (_count == 0)
                StartAgeing(part);
            _groups.Add(part);
            _count += part.Count;
            if (_count == limit)
                Close(Full);
        }
    }

    private BatchCloseReason Full => Limit == _settings.BatchTransactions ? BatchCloseReason.Transactions : BatchCloseReason.Bytes;

    /// <summary>Closes batches while the limit on unfinished batches allows. Only the mempool limits the waiting transactions, so some may
    /// remain for the next batch.</summary>
    private void CloseWaiting()
    {
        while (_count > 0 && _underWay < _settings.BatchesUnderWay)
        {
            List<TransactionGroup> left = [];
            int leftCount = 0;
            if (_count > Limit)
                (left, leftCount) = SetAside((int)(_count - Limit));
            _underWay++;
            Close(leftCount > 0 ? Full : BatchCloseReason.Waiting);
            (_groups, _count) = (left, leftCount);
        }
    }

    /// <summary>Removes the last transactions from those that wait and returns them.</summary>
    private (List<TransactionGroup> Groups, int Count) SetAside(int count)
    {
        List<TransactionGroup> aside = [];
        int taken = 0;
        while (taken < count)
        {
            TransactionGroup last = _groups[^1];
            _groups.RemoveAt(_groups.Count - 1);
            int most = count - taken;
            if (last.Count > most)
            {
                (TransactionGroup stays, TransactionGroup goes) = last.Split(last.Count - most);
                _groups.Add(stays);
                last = goes;
            }
            aside.Insert(0, last);
            taken += last.Count;
        }
        _count -= taken;
        return (aside, taken);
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
        var batch = new OriginBatch(_groups, _count, _count * _settings.TransactionBytes);
        _groups = [];
        _count = 0;
        ports.Compute.Run(
            new ComputeJob(
                ComputeKind.CloseBatch, batch.Count, batch.Bytes, 1, batch.IsMaterialised ? (_, _) => batch.Assemble() : null),
            Self, new BatchDigested(batch, cause, _turns?.Begin() ?? 0));
    }

    private sealed record BatchAged(VirtualTime Due);

    private sealed record BatchDigested(OriginBatch Batch, BatchCloseReason Cause, long Turn);
}
