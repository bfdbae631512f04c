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
    private readonly ConcurrentQueue<TrackedTransaction> _arrived = new();

    // Transactions that have room but have not passed the gate yet. The gate counts them, and so bounds the queue.
    private long _promised;
    private int _isScheduled;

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

        RejectionReason? rejection = entrance.Decide(promised: Interlocked.Increment(ref _promised) - 1);
        if (rejection is null && verifier?.Verify(transaction) == false)
            rejection = RejectionReason.Invalid;
        var arrived = new TrackedTransaction(key, transaction, due, statuses.Now);
        if (rejection is null && statuses.TryAdd(arrived))
            Enqueue(arrived);
        else
            Interlocked.Decrement(ref _promised);
        return rejection is { } reason
            ? new SubmissionOutcome(null, reason.ToString().ToLowerInvariant())
            : new SubmissionOutcome(arrived.Id, null);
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
        entrance.Submit(group.ToSubmit());
        Interlocked.Add(ref _promised, -members.Count);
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
}
