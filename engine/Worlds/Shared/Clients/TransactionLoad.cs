using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Gateway;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Worlds.Clients;

/// <summary>The clients that submit transactions, in both worlds. They decide what to send, where, and when to send it again. Pure, and
/// not thread-safe.</summary>
/// <remarks>A retry is a new transaction for the nodes, but keeps the due time of the first attempt. Clients make no transaction after the
/// end of the load.</remarks>
public sealed class TransactionLoad : ITransactionClients
{
    private readonly IClientClock _time;
    private readonly IClientNetwork _network;
    private readonly Workload _workload;
    private readonly RunWindow _window;
    private readonly Failover? _failover;
    private readonly Dictionary<NodeId, ClosedSource> _closed = [];
    private readonly SortedDictionary<NodeId, ResendingStream> _streams = [];
    private readonly OpenAttempts _open = new();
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
        _failover = Failover.Of(time, network, served, experiment);
        if (_failover is not null)
            _failover.WentOut += OnConnectionsClosed;
        foreach (NodeId node in _workload.Resends ? served : [])
            _streams.Add(node, new ResendingStream(node, time, network, Choose, ResendLimits.Of(experiment)));
        foreach (ClientShare share in ClientShare.Of(_workload, origins, seeds).Where(share => network.Serves(share.Node)))
            Start(share, Granularity.GroupSpan(experiment));
    }

    /// <summary>Whether answers affect the load.</summary>
    public bool WaitsForAnswers => _workload.Closed is not null || _workload.Retry is not null || _workload.Resends;

    /// <summary>Transactions per second that became final in the measurement window while their client still waited; null if clients wait
    /// for ever.</summary>
    public double? GoodputTps => _workload.Retry?.Timeout is null ? null : _inTime / (_window.End - _window.Start).Seconds;

    /// <summary>The number of transactions that clients hold until they can send them to a node.</summary>
    public long Held => _streams.Values.Sum(stream => stream.Held);

    /// <inheritdoc cref="GrpcConnections.Unused"/>
    internal IEnumerable<NodeId> UnusedNodes => _failover?.Unused ?? [];

    /// <summary>Counts the held transactions that a node could take now, or as soon as the gateway has seen that it is ready. Call it
    /// only at the end of a run: it moves the turn of a failover.</summary>
    public long CountSendable() => _streams.Where(stream => FindsNode(stream.Key)).Sum(stream => stream.Value.Held);

    /// <summary>Ends the measurement window now. Clients go on submitting, but retry no more.</summary>
    public void CloseWindow() => _window.Close(_time.Now);

    /// <summary>Ends the run. Held transactions that were never sent count as rejected.</summary>
    public void GiveUp()
    {
        foreach (ResendingStream stream in _streams.Values)
            stream.GiveUp();
    }

    /// <inheritdoc/>
    public void OnRejected(NodeId node, TransactionGroup group, int transactions, RejectionReason reason)
    {
        if (_workload.Resends)
            SettleResent(group, transactions, reason);
        else if (group.Submitter is ClientAttempt attempt)
            _open.Settle(node, attempt, transactions, (failed, count) => OnFailed(failed, group.Scheduled[^count..], hasTimedOut: false));
    }

    /// <inheritdoc/>
    public void OnFinal(NodeId node, IEnumerable<TransactionGroup> groups)
    {
        foreach (TransactionGroup group in groups)
        {
            if (_workload.Resends)
                SettleResent(group, group.Count, rejected: null);
            else if (group.Submitter is ClientAttempt attempt)
                _open.Settle(node, attempt, group.Count, OnSucceeded);
        }
    }

    /// <inheritdoc/>
    /// <remarks>Clients with a time-out do not learn of it.</remarks>
    public void OnAbandoned(NodeId node, long transactions)
    {
        HoldResent(node);
        _open.Settle(node, known: null, transactions, (attempt, count) => OnLost(attempt, count, _failover?.UntilGivenUp(node)));
    }

    private void Start(ClientShare share, Duration span)
    {
        void SubmitHere(TransactionGroup group) => Submit(share.Node, group, retry: null);
        Duration? pause = _network.Pauses ? _network.Pause : null;
        if (_workload.Closed is null)
            _ = new ArrivalSource(_time, share.Arrivals, span, pause, _network.Latency + _network.SendingTime, SubmitHere);
        else
            _closed.Add(share.Node, new ClosedSource(_time, share.Arrivals, share.Clients, span, _network.Latency, SubmitHere));
    }

    /// <summary>The node that gets the transactions which are addressed to a node now; none if clients find no leader, or the gateway
    /// finds no node.</summary>
    private NodeId Choose(NodeId addressed) => _workload.ToLeader ? _network.Leader : _failover?.Choose(addressed) ?? addressed;

    private bool FindsNode(NodeId home) => Choose(home) is { IsNone: false } node ? _network.IsConnected(node)
        : _failover is not null && _network.IsConnected(home) && _network.IsReady(home) == true;

    private void Submit(NodeId addressed, TransactionGroup group, Retried? retry)
    {
        if (_workload.Closed is null && _network.LeavesOut(group))
            return;
        if (retry is not null)
            _network.NoteRetry(retry);
        NodeId node = Choose(addressed);
        if (WaitsForAnswers)
            group = Awaited(new ClientAttempt(addressed, group), node);
        if (node.IsNone && _workload is { Resends: true, ToLeader: false })
            _streams[addressed].Hold(group);
        else if (node.IsNone)
            _network.Refuse(addressed, group);
        else if (_workload.Resends)
            _streams[node].Submit(group);
        else
            _network.Send(node, group);
    }

    private TransactionGroup Awaited(ClientAttempt attempt, NodeId node)
    {
        if (!_workload.Resends && !node.IsNone)
            _open.Add(node, attempt);
        // The submission was under way for one latency, and the answer needs another one.
        if (_workload.Retry?.Timeout is { } timeout)
            _time.After(Duration.Max(timeout - (_network.Latency * 2L), Duration.Zero), () => OnTimeout(attempt));
        return new TransactionGroup(attempt.Group.Scheduled.ToArray(), default, attempt) { Attempt = attempt.Group.Attempt };
    }

    /// <summary>Takes the answer for the last transactions of a group whose clients send again. They go on once it is settled.</summary>
    private void SettleResent(TransactionGroup group, int answered, RejectionReason? rejected)
    {
        object? submitter = group.Submitter;
        if (submitter is SentTransfers sent)
            submitter = sent.Stream.OnAnswer(sent, group.First + group.Count - answered, answered, rejected) ? sent.Submitter : null;
        if (submitter is ClientAttempt attempt)
            ResumeClients(attempt, answered);
    }

    private void HoldResent(NodeId lost)
    {
        foreach (ResendingStream stream in _streams.Values)
            stream.OnLost(lost);
    }

    /// <summary>The gateway closes the connections to a node, which may still be working on their transactions.</summary>
    private void OnConnectionsClosed(NodeId node)
    {
        HoldResent(node);
        foreach (ClientAttempt attempt in _open.AwaitedAt(node))
        {
            attempt.IsOver = true;
            OnLost(attempt, attempt.Open, closesAfter: Duration.Zero);
        }
    }

    private void OnSucceeded(ClientAttempt attempt, int transactions)
    {
        _inTime += _window.Contains(_time.Now) ? transactions : 0;
        ResumeClients(attempt, transactions);
    }

    /// <summary>Transactions will get no answer.</summary>
    /// <param name="attempt">Their attempt.</param>
    /// <param name="transactions">Their number.</param>
    /// <param name="closesAfter">The time until a gateway closes their connection; null if none does.</param>
    private void OnLost(ClientAttempt attempt, int transactions, Duration? closesAfter)
    {
        if (_workload.Retry?.Timeout is not null)
            attempt.Lost += transactions;
        else if (_workload.Closed is { Timeout: var timeout, Think: var think })
            _closed[attempt.Addressed].ReadyAfter(Duration.Min(timeout, (closesAfter + _network.Latency + think) ?? timeout), transactions);
    }

    private void OnTimeout(ClientAttempt attempt)
    {
        int unanswered = attempt.Lost + (attempt.IsOver ? 0 : attempt.Open);
        attempt.IsOver = true;
        if (unanswered > 0)
            OnFailed(attempt, attempt.Group.Scheduled[^unanswered..], hasTimedOut: true);
    }

    /// <summary>The clients of transactions with these due times try again, unless that was their last attempt.</summary>
    private void OnFailed(ClientAttempt attempt, ReadOnlySpan<long> due, bool hasTimedOut)
    {
        if (_workload.Retry is not { } policy || attempt.Group.Attempt >= policy.Max)
        {
            ResumeClients(attempt, due.Length);
            return;
        }
        VirtualTime at = _time.Now + _network.Latency + policy.After;
        if (at >= _window.End)
            return;
        var again = new TransactionGroup(due.ToArray()) { Attempt = attempt.Group.Attempt + 1 };
        var retry = new Retried(attempt.Addressed, again, at - new VirtualTime(due[^1]), hasTimedOut);
        _time.At(at + _network.Latency, () => Submit(attempt.Addressed, again, retry));
    }

    /// <summary>The clients receive the answer, think, and are then ready to submit again.</summary>
    private void ResumeClients(ClientAttempt attempt, int transactions)
    {
        if (_workload.Closed is { } closed)
            _closed[attempt.Addressed].ReadyAfter(_network.Latency + closed.Think, transactions);
    }
}
