using Aurigraph.Experiment;
using Aurigraph.Live.Load.Channels;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Live.Load;

/// <content>The thread that makes and sends transactions.</content>
internal sealed partial class OriginDriver
{
    /// <summary>The longest sleep, after which the thread notices a stop.</summary>
    private static readonly Duration SleepMax = Duration.FromMilliseconds(50);

    /// <summary>The least time between two submissions. Slowed hardware gets a longer one, so that groups keep their size.</summary>
    public Duration Pause { get; init; } = Granularity.SubmissionPause;

    private void Run(LoadSchedule schedule, VirtualTime deadline)
    {
        while (!IsOver(deadline))
        {
            if (SubmitGranted(deadline))
                continue;
            VirtualTime now = MonotonicClock.Instance.Now;
            bool asksFirst, awaitsGrants;
            int room;
            lock (_gate)
            {
                asksFirst = _offers.AsksFirst(now) && _connection is { TakesOffers: true };
                room = _connection?.Room ?? int.MaxValue;
                awaitsGrants = !_offers.IsEmpty;
            }
            if (schedule.NextAt == VirtualTime.Never && !awaitsGrants)
                break;
            if (schedule.NextAt > now)
                PreciseSleep.Until(VirtualTime.Min(schedule.NextAt, now + (awaitsGrants ? Pause : SleepMax)));
            else if (TakeDue(schedule, now, asksFirst) is { Length: > 0 } due)
                Send(due, room, asksFirst);
            Interlocked.Exchange(ref _unsent, schedule.Unsent);
        }
        if (!_stop.IsCancellationRequested)
            schedule.LeaveOutUntil(deadline);
        Interlocked.Exchange(ref _unsent, schedule.Unsent);
        lock (_gate)
        {
            _hasEnded = true;
            WithdrawGranted();
        }
    }

    /// <summary>Offer, grant and submission are three messages. Offers are that much rarer than plain submissions, so that they cost an
    /// overloaded node no more than the model charges.</summary>
    private long[] TakeDue(LoadSchedule schedule, VirtualTime now, bool asksFirst) =>
        asksFirst ? schedule.Take(now, ClientFrames.MaxTransactions, messages: 3) : schedule.Take(now, _openMax);

    private bool IsOver(VirtualTime deadline) => _stop.IsCancellationRequested || MonotonicClock.Instance.Now >= deadline;

    /// <summary>Submits or offers transactions that are due. A node that does not take what waits for it is overloaded, so those beyond the
    /// room of the channel count as rejected.</summary>
    private void Send(long[] scheduled, int room, bool asksFirst)
    {
        if (room > 0)
            Send(room < scheduled.Length ? scheduled[..room] : scheduled, asksFirst);
        if (room < scheduled.Length)
            Refuse(scheduled[room..], RejectionReason.Overloaded);
        NoteLateness(MonotonicClock.Instance.Now - new VirtualTime(scheduled[0]));
    }

    private void Send(long[] scheduled, bool asksFirst)
    {
        (Submission? submission, byte[] frame) = asksFirst ? (null, []) : Make(scheduled);
        TrySend(scheduled, submission, frame);
    }

    /// <summary>Submits transactions, or offers them if there is no submission. If that fails, they count as rejected.</summary>
    private bool TrySend(long[] scheduled, Submission? submission, byte[] frame)
    {
        TransactionGroup group = Count(scheduled);
        lock (_gate)
        {
            Interlocked.Add(ref _openCount, scheduled.Length);
            if (submission is null ? TryOffer(scheduled) : TrySubmit(submission, frame))
                return true;
            CountRefused(RejectionReason.Unreachable, scheduled.Length);
        }
        _journal?.On(new Rejected(_node, RejectionReason.Unreachable, group, scheduled.Length));
        return false;
    }

    /// <summary>Notes how long after their due time transactions were sent.</summary>
    public void NoteLateness(Duration late)
    {
        if (late.Nanoseconds > _lateness)
            Interlocked.Exchange(ref _lateness, late.Nanoseconds);
    }

    /// <summary>From here on, transactions count as submitted, so each must get an outcome.</summary>
    private TransactionGroup Count(long[] scheduled)
    {
        var group = new TransactionGroup(scheduled);
        _journal?.On(new Submitted(_node, group));
        Interlocked.Add(ref _submitted, scheduled.Length);
        lock (_gate)
            _figures.OnSubmitted(scheduled);
        return group;
    }

    /// <summary>Submits the next granted transactions. The node counts on them, so they wait for room in the buffer.</summary>
    /// <returns>Whether there were any.</returns>
    private bool SubmitGranted(VirtualTime deadline)
    {
        ISubmissionChannel? granting;
        long[] scheduled;
        lock (_gate)
            (granting, scheduled) = (_connection, _offers.TakeGranted(_openMax));
        if (scheduled.Length == 0)
            return false;
        (Submission submission, byte[] frame) = Make(scheduled);
        while (true)
        {
            lock (_gate)
            {
                // The end of a connection leaves the outcome of all its open transactions unknown.
                if (_connection != granting || TrySubmit(submission, frame))
                    return true;
                if (IsOver(deadline))
                {
                    Withdraw(scheduled.Length);
                    return true;
                }
            }
            PreciseSleep.Until(MonotonicClock.Instance.Now + Pause);
        }
    }

    /// <inheritdoc/>
    public void OnGrant(int count)
    {
        lock (_gate)
        {
            CountRefused(RejectionReason.Overloaded, _offers.OnGrant(count, MonotonicClock.Instance.Now));
            if (_hasEnded)
                WithdrawGranted();
        }
    }

    private bool TryOffer(long[] scheduled)
    {
        if (_connection?.TryOffer(scheduled.Length) != true)
            return false;
        _offers.OnOffered(scheduled);
        return true;
    }

    private bool TrySubmit(Submission submission, byte[] frame)
    {
        if (_connection?.TrySubmit(submission, frame) != true)
            return false;
        _open.Add(submission.Number, submission);
        return true;
    }

    private void WithdrawGranted()
    {
        if (_offers.TakeGranted(int.MaxValue).Length is > 0 and int count)
            Withdraw(count);
    }

    /// <summary>Gives up transactions whose turn at the overloaded node came too late to send them.</summary>
    private void Withdraw(int count)
    {
        CountRefused(RejectionReason.Overloaded, count);
        _journal?.On(Rejected.Due(_node, RejectionReason.Overloaded, count, MonotonicClock.Instance.Now));
    }

    private void CountRefused(RejectionReason reason, int count)
    {
        _figures.OnRefused(reason, count);
        Interlocked.Add(ref _openCount, -count);
        Interlocked.Add(ref _refused, count);
    }

    /// <summary>Makes the frame of a submission with the next transactions.</summary>
    private (Submission Submission, byte[] Frame) Make(long[] scheduled)
    {
        var submission = new Submission(_node, ++_number, _nonce, scheduled);
        byte[] head = ClientFrames.WriteSubmit(submission.Number, scheduled);
        byte[] frame = Next(scheduled.Length, head.Length);
        head.CopyTo(frame, 0);
        return (submission, frame);
    }

    /// <summary>Returns the next transactions after so many bytes of room, first those created in advance.</summary>
    private byte[] Next(int count, int room)
    {
        _nonce += (ulong)count;
        (int ahead, int bytes) = new TransactionRanges(_prepared.Span, _source.Size).Measure(count);
        byte[] content = _source.Next(count - ahead, room + bytes);
        _prepared.Span[..bytes].CopyTo(content.AsSpan(room));
        _prepared = _prepared[bytes..];
        return content;
    }
}
