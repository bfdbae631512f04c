using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Worlds.Clients;

/// <summary>The clients that submit transactions, in both worlds. They decide what to send, where, and when to send it again. Pure, and
/// not thread-safe.</summary>
/// <remarks>A retried transaction counts as a new one, with a new scheduled time. Clients make no transaction after the end of the
/// load.</remarks>
public sealed class TransactionLoad : ITransactionClients
{
    private readonly IClientClock _time;
    private readonly IClientNetwork _network;
    private readonly Workload _workload;
    private readonly RunWindow _window;
    private readonly Failover? _failover;
    private readonly Dictionary<NodeId, ClosedSource> _closed = [];
    private readonly SortedDictionary<NodeId, ResendingStream> _streams = [];
    private long _inTime;

    /// <summary>Starts the load.</summary>
    /// <param name="time">Provides time.</param>
    /// <param name="network">The nodes.</param>
    /// <param name="experiment">Workload and load time.</param>
    /// <param name="origins">The nodes that admit transactions, in order of their names; at least one.</param>
    /// <param name="seeds">The source of random arrivals.</param>
    public TransactionLoad(
        IClientClock time, IClientNetwork network, ExperimentDefinition experiment, IReadOnlyList<NodeId> origins, SeededGenerator seeds)
    {
        (_time, _network, _workload) = (time, network, experiment.Workload);
        _window = new RunWindow(VirtualTime.Zero + experiment.Warmup, VirtualTime.Zero + experiment.LoadTime);
        NodeId[] served = [.. origins.Where(network.Serves)];
        if (_workload is { FailsOver: true, ToLeader: false })
        {
            _failover = new Failover(time, network, served, experiment.Live.Slowdown);
            _failover.WentOut += OnLost;
        }
        foreach (NodeId node in _workload.Resends ? served : [])
            _streams.Add(node, new ResendingStream(node, time, network, Choose, ResendLimits.Of(experiment)));
        foreach (ClientShare share in ClientShare.Of(_workload, origins, seeds).Where(share => network.Serves(share.Node)))
            Start(share, Granularity.GroupSpan(experiment));
        // Clients that submit to the leader form one group, whichever node answers them.
        foreach (NodeId other in _workload.ToLeader && _closed.Count > 0 ? origins.Skip(1) : [])
            _closed.Add(other, _closed[origins[0]]);
    }

    /// <summary>Whether answers affect the load.</summary>
    public bool WaitsForAnswers => _workload.Closed is not null || _workload.Retry is not null || _workload.Resends;

    /// <summary>Transactions per second that became final in the measurement window while their client still waited; null if clients wait
    /// for ever.</summary>
    public double? GoodputTps => _workload.Retry?.Timeout is null ? null : _inTime / (_window.End - _window.Start).Seconds;

    /// <summary>The number of transactions that clients hold until they can send them to a node.</summary>
    public long Held => _streams.Values.Sum(stream => stream.Held);

    /// <summary>Counts the held transactions that a node could take now. Call it only at the end of a run: it moves the turn of a
    /// failover.</summary>
    public long CountSendable() =>
        _streams.Where(s => Choose(s.Key) is { IsNone: false } node && _network.IsConnected(node)).Sum(s => s.Value.Held);

    /// <summary>Ends the run. Held transactions that were never sent count as rejected.</summary>
    public void GiveUp()
    {
        foreach (ResendingStream stream in _streams.Values)
            stream.GiveUp();
    }

    /// <inheritdoc/>
    public void OnRejected(NodeId node, TransactionGroup group, int transactions, RejectionReason reason)
    {
        if (!IsAwaited(group, transactions, reason))
            return;
        if (_workload.Retry is { } retry && group.Attempt < retry.Max)
            Resubmit(node, group, transactions, retry);
        else
            ResumeClients(node, transactions);
    }

    /// <inheritdoc/>
    public void OnFinal(NodeId node, IEnumerable<TransactionGroup> groups)
    {
        int awaited = 0;
        foreach (TransactionGroup group in groups)
            awaited += IsAwaited(group, group.Count, rejected: null) ? group.Count : 0;
        if (_window.Contains(_time.Now))
            _inTime += awaited;
        ResumeClients(node, awaited);
    }

    /// <inheritdoc/>
    /// <remarks>Clients with a time-out do not learn of it.</remarks>
    public void OnAbandoned(NodeId node, long transactions)
    {
        if (_workload.Resends)
            OnLost(node);
        else if (_workload.Retry?.Timeout is null && _workload.Closed is { } closed && _closed.TryGetValue(node, out ClosedSource? source))
            source.ReadyAfter(closed.Timeout, transactions);
    }

    /// <summary>Records the answer for the last transactions of a group. Returns whether the clients take it as their result.</summary>
    private static bool IsAwaited(TransactionGroup group, int answered, RejectionReason? rejected)
    {
        if (group.Submitter is SentTransfers sent)
            return sent.Stream.OnAnswer(sent, group.First + group.Count - answered, answered, rejected);
        if (group.Submitter is not AwaitedAnswer awaited)
            return true;
        awaited.Open -= answered;
        return !awaited.IsOver;
    }

    private void Start(ClientShare share, Duration span)
    {
        void SubmitHere(TransactionGroup group) => Submit(share.Node, group);
        if (_workload.Closed is null)
            _ = new ArrivalSource(_time, share.Arrivals, span, _network.Pauses, _network.Latency + _network.SendingTime, SubmitHere);
        else
            _closed.Add(share.Node, new ClosedSource(_time, share.Arrivals, share.Clients, span, _network.Latency, SubmitHere));
    }

    /// <summary>The node that gets the transactions which are addressed to a node now; none if clients find no leader.</summary>
    private NodeId Choose(NodeId addressed) => _workload.ToLeader ? _network.Leader : _failover?.Choose(addressed) ?? addressed;

    private void Submit(NodeId addressed, TransactionGroup group)
    {
        if (_workload.Closed is null && _network.LeavesOut(group))
            return;
        if (_workload.Retry?.Timeout is { } timeout)
            group = Awaited(addressed, group, timeout);
        NodeId node = Choose(addressed);
        if (node.IsNone)
            _network.Refuse(addressed, group);
        else if (_workload.Resends)
            _streams[node].Submit(group);
        else
            _network.Send(node, group);
    }

    private void OnLost(NodeId node)
    {
        foreach (ResendingStream stream in _streams.Values)
            stream.OnLost(node);
    }

    private TransactionGroup Awaited(NodeId node, TransactionGroup group, Duration timeout)
    {
        var awaited = new AwaitedAnswer { Open = group.Count };
        // The submission was under way for one latency, and the answer needs another one.
        _time.After(Duration.Max(timeout - (_network.Latency * 2L), Duration.Zero), () => OnTimeout(node, group, awaited));
        return new TransactionGroup(group.Scheduled.ToArray(), default, awaited) { Attempt = group.Attempt };
    }

    /// <summary>The clients give up waiting, and try again unless that was the last attempt.</summary>
    private void OnTimeout(NodeId node, TransactionGroup group, AwaitedAnswer awaited)
    {
        awaited.IsOver = true;
        if (awaited.Open <= 0)
            return;
        if (group.Attempt < _workload.Retry!.Max)
            Resubmit(node, group, awaited.Open, _workload.Retry);
        else
            ResumeClients(node, awaited.Open);
    }

    /// <summary>The clients receive the answer, think, and are then ready to submit again.</summary>
    private void ResumeClients(NodeId node, int transactions)
    {
        if (_workload.Closed is { } closed)
            _closed[node].ReadyAfter(_network.Latency + closed.Think, transactions);
    }

    /// <summary>Resubmits the last transactions of a group. The last of them is due once the client has heard of the rejection and waited;
    /// the others keep their distances to it.</summary>
    private void Resubmit(NodeId node, TransactionGroup group, int transactions, RetryPolicy retry)
    {
        VirtualTime at = _time.Now + _network.Latency + retry.After;
        if (at >= _window.End)
            return;
        long[] scheduled = group.Scheduled[^transactions..].ToArray();
        long later = at.Nanoseconds - scheduled[^1];
        for (int i = 0; i < scheduled.Length; i++)
            scheduled[i] += later;
        var again = new TransactionGroup(scheduled) { Attempt = group.Attempt + 1 };
        _time.At(at + _network.Latency, () => Submit(node, again));
    }

    /// <summary>Clients that wait for the answers to a group until their time-out.</summary>
    private sealed class AwaitedAnswer
    {
        public int Open { get; set; }

        public bool IsOver { get; set; }
    }
}
