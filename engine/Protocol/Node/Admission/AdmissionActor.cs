using Akka.Actor;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Dissemination;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Admission;

/// <summary>Admits client transactions: enforces the limits of the mempool, receives requests, checks signatures, and runs the serial
/// section for one group at a time. Passes admitted transactions to batching. A transaction counts in the mempool from submission until it
/// is final, which also limits the queue for the serial section. A group that <see cref="TransactionGroup.HasRoom"/> is never refused for
/// lack of it.</summary>
internal sealed class AdmissionActor(NodeSettings settings, NodePorts ports, AdmissionRoom room, IActorRef batching) : UntypedActor
{
    private readonly OriginSettings _settings = settings.Origin;
    private readonly Queue<TransactionGroup> _waitingForLock = new();
    private readonly SignatureQueue<Unchecked> _unchecked = new(settings.Origin.VerifyParallelism);
    private bool _isLocked;

    /// <summary>By default, the network has no versions.</summary>
    public VersionWait Version { get; init; } = new(() => true);

    // The groups that are being checked; null if they may overtake each other. The mempool bounds them.
    private readonly Turns<Checked>? _turns = settings.Origin.KeepsOrder ? new() : null;

    /// <inheritdoc/>
    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Submission submission:
                Admit(submission.Group);
                break;
            case VersionDue:
                Array.ForEach(Version.Release(), Receive);
                if (Version.Count > 0)
                    CheckVersionLater();
                break;
            case RequestsReceived received:
                Check(received.Group, received.Turn);
                break;
            case SignaturesChecked done:
                Array.ForEach(done.Submissions, OnChecked);
                _unchecked.Finish(done.QueueThreads);
                CheckWaiting();
                break;
            case LockReleased released:
                _isLocked = false;
                batching.Tell(released.Group);
                AcquireLock();
                break;
            case BatchSettled settled:
                room.Free(settled.Count, settled.Bytes);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Admit(TransactionGroup group)
    {
        if ((group.HasRoom ? group : TakeRoom(group)) is not { } admitted)
            return;
        if (!Version.TryHold(admitted))
            Receive(admitted);
        else if (Version.Count == 1)
            CheckVersionLater();
    }

    /// <summary>Returns the first transactions of a group that find room, or null for none. It rejects the others.</summary>
    private TransactionGroup? TakeRoom(TransactionGroup group)
    {
        int count = (int)Math.Clamp(room.FreeTransactions, 0, group.Count);
        RejectionReason? obstacle =
            count == 0 ? RejectionReason.Overloaded : room.TryTake(count, group.BytesOfFirst(count, _settings.TransactionBytes));
        int surplus = obstacle == RejectionReason.Overloaded ? group.Count : group.Count - count;
        if (surplus > 0)
            ports.Probe.On(new Rejected(settings.Self, RejectionReason.Overloaded, group, surplus));
        if (obstacle == RejectionReason.Memory)
            ports.Probe.On(new Rejected(settings.Self, RejectionReason.Memory, group.Take(count), count));
        return obstacle is null ? group.Take(count) : null;
    }

    private void CheckVersionLater() =>
        Context.System.Scheduler.ScheduleTellOnce((VersionWait.Interval * settings.Slowdown).ToTimeSpan(), Self, new VersionDue(), Self);

    private long BytesOf(TransactionGroup group) => group.BytesOfFirst(group.Count, _settings.TransactionBytes);

    private void Receive(TransactionGroup admitted)
    {
        if (!Version.IsAgreed)
        {
            ports.Probe.On(new Rejected(settings.Self, RejectionReason.Unreachable, admitted, admitted.Count));
            room.Free(admitted.Count, BytesOf(admitted));
            return;
        }
        (int taken, long bytes) = (admitted.Count, BytesOf(admitted));
        long turn = _turns?.Begin() ?? 0;
        if (_settings.RequestsCost)
            ports.Compute.Run(
                new ComputeJob(ComputeKind.ReceiveRequests, taken, bytes, _settings.VerifyParallelism) { IsAdmission = true },
                Self, new RequestsReceived(admitted, turn));
        else
            Check(admitted, turn);
    }

    private void Check(TransactionGroup admitted, long turn)
    {
        bool verifies = _settings.Signed && !admitted.IsVerified;
        // With a real signature check, transactions count as admitted only once they are found valid.
        if (!verifies || !IsReallyChecked(admitted))
            ports.Probe.On(new Admitted(settings.Self, admitted.Count));
        if (!verifies)
        {
            OnChecked(new Checked(admitted, null, turn));
        }
        else if (_settings.GainsFromSignatureGroups)
        {
            _unchecked.Add(new Unchecked(admitted, turn), admitted.Count);
            CheckWaiting();
        }
        else
        {
            CheckAtOnce(new Unchecked(admitted, turn));
        }
    }

    private bool IsReallyChecked(TransactionGroup group) => !group.Content.IsEmpty && ports.Signatures is not null;

    /// <summary>Where company saves nothing, all cores share each submission.</summary>
    private void CheckAtOnce(Unchecked submission)
    {
        (ComputeJob job, Checked[] results) = JobFor([submission], _settings.VerifyParallelism);
        if (job.Work is null && !_settings.HasSerialSection && _turns is null)
            ports.Compute.Run(job, batching, submission.Group); // Nothing is left to decide here.
        else
            ports.Compute.Run(job, Self, new SignaturesChecked(results, QueueThreads: 0));
    }

    private void CheckWaiting()
    {
        while (_unchecked.Take() is var (submissions, threads))
        {
            (ComputeJob job, Checked[] results) = JobFor(submissions, threads);
            ports.Compute.Run(job with { ChecksInGroups = true }, Self, new SignaturesChecked(results, threads));
        }
    }

    private (ComputeJob Job, Checked[] Results) JobFor(IReadOnlyList<Unchecked> submissions, int threads)
    {
        SignatureCheck? check = null;
        var results = new Checked[submissions.Count];
        long signatures = 0, bytes = 0;
        for (int i = 0; i < results.Length; i++)
        {
            (TransactionGroup group, long turn) = submissions[i];
            SignatureCheck.Verdicts? verdicts = null;
            if (IsReallyChecked(group))
            {
                check ??= new SignatureCheck(ports.Signatures!, (int)_settings.TransactionBytes);
                verdicts = check.Add(group.Content, group.Count);
            }
            results[i] = new Checked(group, verdicts, turn);
            signatures += group.Count;
            bytes += BytesOf(group);
        }
        Action<int, int>? work = check is null ? null : check.Run;
        return (new ComputeJob(ComputeKind.VerifySignatures, signatures, bytes, threads, work) { IsAdmission = true }, results);
    }

    private void OnChecked(Checked done)
    {
        if (_turns is null)
            Forward(done);
        _turns?.Complete(done.Turn, done);
        while (_turns?.Take() is { } next)
            Forward(next);
    }

    private void Forward(Checked done)
    {
        if (done.Verdicts is not { } check)
        {
            Forward(done.Group);
            return;
        }
        for (int from = 0; from < check.Count;)
        {
            bool valid = check.IsValid(from);
            int to = from + 1;
            while (to < check.Count && check.IsValid(to) == valid)
                to++;
            TransactionGroup part = to - from == check.Count ? done.Group : done.Group.Part(from, to - from);
            if (valid)
            {
                ports.Probe.On(new Admitted(settings.Self, part.Count));
                Forward(part == done.Group ? part : part.Detached());
            }
            else
            {
                ports.Probe.On(new Rejected(settings.Self, RejectionReason.Invalid, part, part.Count));
                room.Free(part.Count, BytesOf(part));
            }
            from = to;
        }
    }

    private void Forward(TransactionGroup group)
    {
        if (!_settings.HasSerialSection)
        {
            batching.Tell(group);
            return;
        }
        _waitingForLock.Enqueue(group);
        AcquireLock();
    }

    private void AcquireLock()
    {
        if (_isLocked || !_waitingForLock.TryDequeue(out TransactionGroup? next))
            return;
        _isLocked = true;
        ports.Compute.Run(
            new ComputeJob(ComputeKind.SerialSection, next.Count, BytesOf(next), 1),
            Self, new LockReleased(next));
    }

    private sealed record RequestsReceived(TransactionGroup Group, long Turn);

    private sealed record VersionDue;

    private sealed record LockReleased(TransactionGroup Group);

    private readonly record struct Unchecked(TransactionGroup Group, long Turn);

    private sealed record Checked(TransactionGroup Group, SignatureCheck.Verdicts? Verdicts, long Turn);

    private sealed record SignaturesChecked(Checked[] Submissions, int QueueThreads);
}

/// <summary>Submits client transactions.</summary>
/// <param name="Group">The transactions.</param>
public sealed record Submission(TransactionGroup Group);
