using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using Akka.Dispatch;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Intake;

/// <summary>Admits transactions that arrive one by one. The thread of the request checks the signature. The node's loop takes all that
/// have arrived, at most once per <see cref="Granularity.SubmissionPause"/>, so its work hardly grows with the rate. Thread-safe.</summary>
/// <param name="entrance">Leads to the node.</param>
/// <param name="statuses">Remembers the transactions.</param>
/// <param name="verifier">Checks signatures; null if transactions are not signed.</param>
/// <param name="runOnLoop">Has the node's loop run work at an instant.</param>
internal sealed class SingleSubmissions(
    NodeEntrance entrance, StatusTable statuses, ITransactionVerifier? verifier, Action<VirtualTime, IRunnable> runOnLoop) : IRunnable
{
    // Each has its room in the node, which bounds the queue.
    private readonly ConcurrentQueue<TrackedTransaction> _arrived = new();
    private int _isScheduled;
    private bool _isSweepDue;

    public StatusTable Statuses => statuses;

    /// <summary>Passes a transaction to the node once. If it is already known and was not rejected, only its ID is returned, also under
    /// overload. One that finds no room is neither verified nor remembered, so it displaces no status of an admitted one.</summary>
    /// <param name="transaction">All its bytes. They are not copied.</param>
    /// <param name="due">The instant from which its finality counts.</param>
    public SubmissionOutcome Submit(byte[] transaction, VirtualTime due)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(transaction, hash);
        UInt128 key = BinaryPrimitives.ReadUInt128BigEndian(hash);
        if (statuses.UnderWay(key) is { } known)
            return new SubmissionOutcome(known.Id, null);

        if (entrance.ReserveOne() is { } reason)
            return new SubmissionOutcome(null, reason.ToString().ToLowerInvariant());
        bool isValid = verifier?.Verify(transaction) ?? true;
        var arrived = new TrackedTransaction(key, transaction, due, statuses.Now);
        if (isValid && statuses.TryAdd(arrived))
            Enqueue(arrived);
        else
            entrance.ReleaseOne();
        return isValid ? new SubmissionOutcome(arrived.Id, null) : new SubmissionOutcome(null, "invalid");
    }

    /// <summary>Submits what has arrived. Only for the node's loop.</summary>
    public void Run()
    {
        List<TrackedTransaction> members = [];
        while (members.Count < Granularity.SubmissionMax && _arrived.TryDequeue(out TrackedTransaction? next))
            members.Add(next);
        if (members.Count == 0)
        {
            // A transaction that arrived just now has still found the flag set.
            Interlocked.Exchange(ref _isScheduled, 0);
            if (!_arrived.IsEmpty)
                Schedule();
            return;
        }

        var group = new GatheredGroup(statuses, [.. members]);
        statuses.Keep(group);
        Sweep();
        entrance.SubmitReserved(group.ToSubmit());
        Duration pause = members.Count < Granularity.SubmissionMax ? Granularity.SubmissionPause : Duration.Zero;
        runOnLoop(MonotonicClock.Instance.Now + pause, this);
    }

    void IThreadPoolWorkItem.Execute() => Run();

    private void Enqueue(TrackedTransaction arrived)
    {
        _arrived.Enqueue(arrived);
        statuses.Shared?.Share(arrived);
        Schedule();
    }

    private void Schedule()
    {
        if (Interlocked.Exchange(ref _isScheduled, 1) == 0)
            runOnLoop(MonotonicClock.Instance.Now, this);
    }

    /// <summary>Statuses must make room for batches also if no further single transaction arrives.</summary>
    private void Sweep()
    {
        if (!statuses.ForgetExpired() || _isSweepDue)
            return;
        _isSweepDue = true;
        runOnLoop(MonotonicClock.Instance.Now + ProcessBudget.StatusRetention, new ActionRunnable(() =>
        {
            _isSweepDue = false;
            Sweep();
        }));
    }
}
