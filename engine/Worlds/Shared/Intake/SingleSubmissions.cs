using System.Buffers.Binary;
using System.Security.Cryptography;
using Akka.Dispatch;
using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Intake;

/// <summary>Admits transactions that arrive one by one. The thread of the request checks the signature. The node's loop takes all that
/// have arrived, at most once per <see cref="Granularity.SubmissionPause"/>, so its work hardly grows with the rate. Thread-safe.</summary>
internal sealed class SingleSubmissions : IRunnable
{
    private readonly NodeEntrance _entrance;
    private readonly ITransactionVerifier? _verifier;
    private readonly Action<VirtualTime, IRunnable> _runOnLoop;
    private readonly ArrivalOrder<TrackedTransaction> _arrived;

    // Held for the groups of the statuses.
    private readonly Lock _groups = new();
    private int _isScheduled;
    private bool _isSweepDue;

    /// <summary>Begins to admit.</summary>
    /// <param name="entrance">Leads to the node. From now on, no group overtakes a single transaction there.</param>
    /// <param name="statuses">Remembers the transactions.</param>
    /// <param name="verifier">Checks signatures; null if transactions are not signed.</param>
    /// <param name="runOnLoop">Has the node's loop run work at an instant.</param>
    public SingleSubmissions(
        NodeEntrance entrance, StatusTable statuses, ITransactionVerifier? verifier, Action<VirtualTime, IRunnable> runOnLoop)
    {
        (_entrance, Statuses, _verifier, _runOnLoop) = (entrance, statuses, verifier, runOnLoop);
        entrance.Order = _arrived = new ArrivalOrder<TrackedTransaction>(Gather, entrance.SubmitInTurn, Granularity.SubmissionMax);
    }

    public StatusTable Statuses { get; }

    /// <summary>Passes a transaction to the node once. If it is already known and was not rejected, only its ID is returned, also under
    /// overload. One that finds no room is neither verified nor remembered, so it displaces no status of an admitted one.</summary>
    /// <param name="transaction">All its bytes. They are not copied.</param>
    /// <param name="due">The instant from which its finality counts.</param>
    public SubmissionOutcome Submit(byte[] transaction, VirtualTime due)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(transaction, hash);
        UInt128 key = BinaryPrimitives.ReadUInt128BigEndian(hash);
        if (Statuses.UnderWay(key) is { } known)
            return new SubmissionOutcome(known.Id, null) { IsRepeated = true };

        if (_entrance.ReserveOne(transaction.Length) is { } reason)
            return new SubmissionOutcome(null, reason.ToString().ToLowerInvariant());
        bool isValid = _verifier is null || _verifier.Verify(transaction);
        var arrived = new TrackedTransaction(key, transaction, due, Statuses.Now);
        if (isValid && Statuses.TryAdd(arrived))
            Enqueue(arrived);
        else
            _entrance.ReleaseOne(transaction.Length);
        return isValid ? new SubmissionOutcome(arrived.Id, null) : new SubmissionOutcome(null, "invalid");
    }

    /// <summary>Submits what has arrived. Only for the node's loop.</summary>
    public void Run()
    {
        int count = _arrived.PassOn();
        Sweep();
        if (count == 0)
        {
            // A transaction that arrived just now has still found the flag set.
            Interlocked.Exchange(ref _isScheduled, 0);
            if (!_arrived.IsEmpty)
                Schedule();
            return;
        }

        Duration pause = count < Granularity.SubmissionMax ? Granularity.SubmissionPause : Duration.Zero;
        _runOnLoop(_entrance.Now + pause, this);
    }

    void IThreadPoolWorkItem.Execute() => Run();

    private TransactionGroup Gather(TrackedTransaction[] members)
    {
        var group = new GatheredGroup(Statuses, members);
        lock (_groups)
            Statuses.Keep(group);
        return group.ToSubmit(hasRoom: _entrance.Room is not null);
    }

    private void Enqueue(TrackedTransaction arrived)
    {
        _arrived.Add(arrived);
        Statuses.Changed?.Invoke(arrived);
        Schedule();
    }

    private void Schedule()
    {
        if (Interlocked.Exchange(ref _isScheduled, 1) == 0)
            _runOnLoop(_entrance.Now, this);
    }

    /// <summary>Statuses must make room for batches also if no further single transaction arrives.</summary>
    private void Sweep()
    {
        lock (_groups)
        {
            if (!Statuses.ForgetExpired() || _isSweepDue)
                return;
        }
        _isSweepDue = true;
        _runOnLoop(_entrance.Now + ProcessBudget.StatusRetention, new ActionRunnable(() =>
        {
            _isSweepDue = false;
            Sweep();
        }));
    }
}
