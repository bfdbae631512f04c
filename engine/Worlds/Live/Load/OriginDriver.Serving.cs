using Aurigraph.Live.Transactions;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Live.Load;

/// <content>Sends what <see cref="Clients.LiveClients"/> decide, in place of a load of its own. They call from one thread, and make no
/// offers.</content>
internal sealed partial class OriginDriver
{
    /// <summary>Raised from any thread with a number of transactions that will get no answer, because the connection has ended or the node
    /// has forgotten them.</summary>
    public event Action<long>? Abandoned;

    /// <summary>The most transactions in one call of <see cref="Submit"/>.</summary>
    public int SubmissionMax => _openMax;

    /// <summary>Whether there is a connection to the node.</summary>
    public bool IsConnected
    {
        get
        {
            lock (_gate)
                return _connection is not null;
        }
    }

    /// <summary>Gives a group the bytes of this node's next transactions.</summary>
    public TransactionGroup Fill(TransactionGroup group)
    {
        byte[] content = Next(group.Count, room: 0);
        return new(group.Scheduled.ToArray(), content, group.Submitter) { Shapes = TransactionShape.AllOf(content, _source.Size) };
    }

    /// <summary>Counts transactions that were due, but too late to be sent.</summary>
    public void LeaveOut(int count) => Interlocked.Add(ref _unsent, count);

    /// <summary>Notes that transactions with these due times are about to be submitted for a second time.</summary>
    public void NoteCopies(long[] scheduled)
    {
        _journal?.On(new Resubmitted(_node, new TransactionGroup(scheduled)));
        lock (_gate)
            _figures.OnResubmitted(scheduled);
    }

    /// <summary>Notes a retry whose due times are by the monotonic clock.</summary>
    public void Note(Retried retry) => _journal?.On(retry);

    /// <summary>Submits transactions.</summary>
    /// <param name="scheduled">Their due times by the monotonic clock, in nanoseconds and ascending.</param>
    /// <param name="content">Consecutive transfers that any driver has made with ordered nonces; empty to make the next ones.</param>
    /// <param name="answers">Gets the answers, on any thread; null if nobody waits for them.</param>
    public void Submit(long[] scheduled, ReadOnlyMemory<byte> content, ISubmitter? answers)
    {
        int sent;
        lock (_gate)
            sent = Math.Min(scheduled.Length, _connection?.Room ?? int.MaxValue);
        if (sent > 0)
        {
            (Submission submission, byte[] frame) =
                content.IsEmpty ? Make(scheduled[..sent]) : Wrap(scheduled[..sent], content.Span);
            submission.Answers = answers;
            if (!TrySend(submission.Scheduled, submission, frame))
                answers?.OnRejected(0, sent, RejectionReason.Unreachable);
        }
        if (sent == scheduled.Length)
            return;
        Refuse(scheduled[sent..], RejectionReason.Overloaded);
        answers?.OnRejected(sent, scheduled.Length - sent, RejectionReason.Overloaded);
    }

    /// <summary>Counts transactions with these due times as submitted and rejected, without sending them.</summary>
    public void Refuse(long[] scheduled, RejectionReason reason)
    {
        TransactionGroup group = Count(scheduled);
        lock (_gate)
        {
            Interlocked.Add(ref _openCount, scheduled.Length);
            CountRefused(reason, scheduled.Length);
        }
        _journal?.On(new Rejected(_node, reason, group, scheduled.Length));
    }

    private (Submission Submission, byte[] Frame) Wrap(long[] scheduled, ReadOnlySpan<byte> content)
    {
        var submission = new Submission(_node, ++_number, PayerLane.SerialOf(Transfer.Read(content).Nonce), scheduled);
        int bytes = new TransactionRanges(content, _source.Size).Measure(scheduled.Length).Bytes;
        return (submission, [.. ClientFrames.WriteSubmit(submission.Number, scheduled), .. content[..bytes]]);
    }
}
