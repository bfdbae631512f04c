using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Time;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Load;

/// <content>The thread that makes and sends transactions.</content>
internal sealed partial class OriginDriver
{
    /// <summary>The longest sleep, after which the thread notices a stop.</summary>
    private static readonly Duration SleepMax = Duration.FromMilliseconds(50);

    private void Run(LoadSchedule schedule, VirtualTime deadline)
    {
        while (!IsOver(deadline))
        {
            if (SubmitGranted(deadline))
                continue;
            VirtualTime now = MonotonicClock.Instance.Now;
            bool asksFirst, awaitsGrants;
            lock (_gate)
            {
                asksFirst = _offers.AsksFirst(now) && _connection?.Version >= ClientFrames.VersionWithOffers;
                awaitsGrants = !_offers.IsEmpty;
            }
            if (schedule.NextAt == VirtualTime.Never && !awaitsGrants)
                break;
            if (schedule.NextAt > now)
                PreciseSleep.Until(VirtualTime.Min(schedule.NextAt, now + (awaitsGrants ? Granularity.SubmissionPause : SleepMax)));
            else if (schedule.Take(now, asksFirst ? ClientFrames.MaxTransactions : _openMax) is { Length: > 0 } due)
                Send(due, asksFirst);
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

    private bool IsOver(VirtualTime deadline) => _stop.IsCancellationRequested || MonotonicClock.Instance.Now >= deadline;

    /// <summary>Submits or offers transactions that are due. From here on they count as submitted, so each gets an outcome.</summary>
    private void Send(long[] scheduled, bool asksFirst)
    {
        (Submission? submission, byte[] frame) = asksFirst ? (null, ClientFrames.WriteCount(scheduled.Length)) : Make(scheduled);
        var group = new TransactionGroup(scheduled);
        _journal?.On(new Submitted(_node, group));
        Interlocked.Add(ref _submitted, scheduled.Length);
        long late = MonotonicClock.Instance.Now.Nanoseconds - scheduled[0];
        if (late > _lateness)
            Interlocked.Exchange(ref _lateness, late);
        lock (_gate)
        {
            _figures.OnSubmitted(scheduled);
            Interlocked.Add(ref _openCount, scheduled.Length);
            if (submission is null ? TryOffer(scheduled, frame) : TrySubmit(submission, frame))
                return;
            CountRefused(RejectionReason.Unreachable, scheduled.Length);
        }
        _journal?.On(new Rejected(_node, RejectionReason.Unreachable, group, scheduled.Length));
    }

    /// <summary>Submits the next granted transactions. The node counts on them, so they wait for room in the buffer.</summary>
    /// <returns>Whether there were any.</returns>
    private bool SubmitGranted(VirtualTime deadline)
    {
        ClientConnection? granting;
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
            PreciseSleep.Until(MonotonicClock.Instance.Now + Granularity.SubmissionPause);
        }
    }

    private void OnGrant(int count)
    {
        lock (_gate)
        {
            CountRefused(RejectionReason.Overloaded, _offers.OnGrant(count, MonotonicClock.Instance.Now));
            if (_hasEnded)
                WithdrawGranted();
        }
    }

    private bool TryOffer(long[] scheduled, byte[] frame)
    {
        if (_connection is not { Version: >= ClientFrames.VersionWithOffers } connection
            || connection.Send(ClientFrames.Offer, frame) != SendResult.Accepted)
            return false;
        _offers.OnOffered(scheduled);
        return true;
    }

    private bool TrySubmit(Submission submission, byte[] frame)
    {
        if (_connection?.Send(ClientFrames.Submit, frame) != SendResult.Accepted)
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

    /// <summary>Makes the frame of a submission with the next transactions, first those created in advance.</summary>
    private (Submission Submission, byte[] Frame) Make(long[] scheduled)
    {
        var submission = new Submission(_node, ++_number, _nonce, scheduled);
        _nonce += (ulong)scheduled.Length;
        byte[] head = ClientFrames.WriteSubmit(submission.Number, scheduled);
        byte[] frame = GC.AllocateUninitializedArray<byte>(head.Length + (scheduled.Length * _source.Size));
        head.CopyTo(frame, 0);
        int ahead = Math.Min(frame.Length - head.Length, _prepared.Length);
        _prepared.Span[..ahead].CopyTo(frame.AsSpan(head.Length));
        _prepared = _prepared[ahead..];
        _source.Write(frame.AsSpan(head.Length + ahead));
        return (submission, frame);
    }
}
