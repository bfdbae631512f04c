using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Load;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation.Load;

/// <summary>The clients that submit transactions, as an open or a closed load, and their retries after rejections and time-outs.</summary>
/// <remarks>A retried transaction counts as a new one, with a new scheduled time. Clients submit nothing after the end of the
/// load.</remarks>
internal sealed class TransactionLoad : ITransactionClients
{
    private readonly Kernel _kernel;
    private readonly Workload _workload;
    private readonly RunWindow _window;
    private readonly Action<NodeId, TransactionGroup> _submit;
    private readonly Dictionary<NodeId, ClosedSource> _closed = [];
    private long _inTime;

    /// <summary>Starts the load.</summary>
    /// <param name="kernel">Provides time and events.</param>
    /// <param name="experiment">Workload and load time.</param>
    /// <param name="origins">The nodes that admit transactions, in order of their names.</param>
    /// <param name="submit">Called with the transactions that arrive at a node. Clients that submit to the leader always name the first
    /// admitting node; the leader is determined when their transactions arrive.</param>
    /// <param name="seeds">The source of random arrivals.</param>
    public TransactionLoad(
        Kernel kernel,
        ExperimentDefinition experiment,
        IReadOnlyList<NodeId> origins,
        Action<NodeId, TransactionGroup> submit,
        SeededGenerator seeds)
    {
        (_kernel, _workload, _submit) = (kernel, experiment.Workload, submit);
        _window = new RunWindow(VirtualTime.Zero + experiment.Warmup, VirtualTime.Zero + experiment.LoadTime);
        LoadStage[] curve = [.. LoadCurve.Of(_workload)];
        // Clients that submit to the leader form one group, whichever node answers them.
        IReadOnlyList<NodeId> doors = _workload.ToLeader ? [origins[0]] : origins;
        double[] shares = NodeShares.Of(doors.Count, _workload.Imbalance);
        int[] clients = NodeShares.Clients(_workload.Closed?.Clients ?? 0, shares);
        Duration span = Granularity.GroupSpan(experiment);
        NodeCosts costs = experiment.Costs.Node;
        var driver = new Duration(
            _workload.ClientHost is null ? 0 : (long)(costs.Of(NodeCost.WakeUpLatency) + costs.Of(NodeCost.DriverPerSubmission)));
        ArrivalProcess process = _workload.Closed is null ? _workload.Arrival : ArrivalProcess.Constant;
        for (int i = 0; i < doors.Count; i++)
        {
            NodeId origin = doors[i];
            var clock = new ArrivalClock(curve, shares[i], process, (i + 1.0) / doors.Count, seeds.Derive("arrivals", origin.Key));
            Action<TransactionGroup> submitHere = group => Submit(origin, group);
            if (_workload.Closed is null)
                _ = new ArrivalSource(
                    kernel, clock, span, costs.IsStated, _workload.ClientLatency + driver, submitHere);
            else
                _closed.Add(origin, new ClosedSource(kernel, clock, clients[i], span, _workload.ClientLatency, submitHere));
        }
        if (_closed.Count > 0)
        {
            foreach (NodeId other in origins.Skip(doors.Count))
                _closed.Add(other, _closed[doors[0]]);
        }
    }

    /// <summary>Whether answers affect the load, that is, whether it is closed or has retries.</summary>
    public bool WaitsForAnswers => _workload.Closed is not null || _workload.Retry is not null;

    /// <summary>Transactions per second that became final in the measurement window while their client still waited; null if clients wait
    /// for ever.</summary>
    public double? GoodputTps => _workload.Retry?.Timeout is null ? null : _inTime / (_window.End - _window.Start).Seconds;

    /// <inheritdoc/>
    public void OnRejected(NodeId node, TransactionGroup group, int transactions)
    {
        if (!IsAwaited(group, transactions))
            return;
        if (_workload.Retry is { } retry && group.Attempt < retry.Max)
            Resubmit(node, group, transactions, retry);
        else
            ResumeClients(node, transactions);
    }

    /// <inheritdoc/>
    public void OnFinal(NodeId node, OriginBatch batch)
    {
        int awaited = 0;
        foreach (TransactionGroup group in batch.Groups)
            awaited += IsAwaited(group, group.Count) ? group.Count : 0;
        if (_window.Contains(_kernel.Now))
            _inTime += awaited;
        ResumeClients(node, awaited);
    }

    /// <inheritdoc/>
    /// <remarks>Clients with a time-out do not learn of it.</remarks>
    public void OnAbandoned(NodeId node, long transactions)
    {
        if (_workload.Retry?.Timeout is null && _workload.Closed is { } closed && _closed.TryGetValue(node, out ClosedSource? source))
            source.ReadyAfter(closed.Timeout, transactions);
    }

    private void Submit(NodeId node, TransactionGroup group)
    {
        if (_workload.Retry?.Timeout is { } timeout)
        {
            // The submission was under way for one latency, and the answer needs another one.
            var awaited = new AwaitedAnswer(this, node, group);
            _kernel.PostAfter(Duration.Max(timeout - (_workload.ClientLatency * 2L), Duration.Zero), awaited);
            group = new TransactionGroup(group.Scheduled.ToArray(), default, awaited) { Attempt = group.Attempt };
        }
        _submit(node, group);
    }

    /// <summary>Records an answer. Returns false if the clients no longer wait for it.</summary>
    private static bool IsAwaited(TransactionGroup group, int answered)
    {
        if (group.Submitter is not AwaitedAnswer awaited)
            return true;
        awaited.Open -= answered;
        return !awaited.IsOver;
    }

    /// <summary>The clients give up waiting, and try again unless that was the last attempt.</summary>
    private void OnTimeout(NodeId node, TransactionGroup group, int unanswered)
    {
        if (group.Attempt < _workload.Retry!.Max)
            Resubmit(node, group, unanswered, _workload.Retry);
        else
            ResumeClients(node, unanswered);
    }

    /// <summary>The clients receive the answer, think, and are then ready to submit again.</summary>
    private void ResumeClients(NodeId node, int transactions)
    {
        if (_workload.Closed is { } closed)
            _closed[node].ReadyAfter(_workload.ClientLatency + closed.Think, transactions);
    }

    /// <summary>Resubmits the last transactions of a group. The last of them is due once the client has heard of the rejection and waited;
    /// the others keep their distances to it.</summary>
    private void Resubmit(NodeId node, TransactionGroup group, int transactions, RetryPolicy retry)
    {
        VirtualTime at = _kernel.Now + _workload.ClientLatency + retry.After;
        if (at >= _window.End)
            return;
        long[] scheduled = group.Scheduled[^transactions..].ToArray();
        long later = at.Nanoseconds - scheduled[^1];
        for (int i = 0; i < scheduled.Length; i++)
            scheduled[i] += later;
        var again = new TransactionGroup(scheduled) { Attempt = group.Attempt + 1 };
        _kernel.PostAt(at + _workload.ClientLatency, new Resubmission(again, node, Submit));
    }

    private sealed class Resubmission(TransactionGroup group, NodeId node, Action<NodeId, TransactionGroup> submit) : IKernelEvent
    {
        public void Fire(long argument) => submit(node, group);
    }

    /// <summary>Clients that wait for the answers to a group. Fires when they give up.</summary>
    private sealed class AwaitedAnswer(TransactionLoad load, NodeId node, TransactionGroup group) : IKernelEvent
    {
        public int Open { get; set; } = group.Count;

        public bool IsOver { get; private set; }

        public void Fire(long argument)
        {
            IsOver = true;
            if (Open > 0)
                load.OnTimeout(node, group, Open);
        }
    }
}
