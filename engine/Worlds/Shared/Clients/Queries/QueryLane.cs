using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Queries;

/// <summary>The queries on their way to one node. Only a limited number of requests is open at a time. Other queries wait at their
/// clients, but for at most a second, which bounds the queue. No query is sent twice.</summary>
/// <param name="node">The node.</param>
/// <param name="target">Takes the requests.</param>
/// <param name="time">Provides time.</param>
/// <param name="experiment">The scenario.</param>
/// <param name="ended">Is told how each query ends.</param>
internal sealed class QueryLane(NodeId node, IQueryTarget target, IClientClock time, ExperimentDefinition experiment, Action<Queried> ended)
{
    /// <summary>Each single query needs a connection, and a node has 1,000 of them for all its clients.</summary>
    private const int SinglesOpenMax = 256;

    private readonly bool _areSingle = experiment.Workload.Protocol.Polls();
    private readonly Duration _waitMax = Duration.FromSeconds(experiment.Live.Slowdown);
    private readonly Duration _answerTimeout = Duration.FromSeconds(5 * experiment.Live.Slowdown);
    private readonly Queue<(QueryGroup Group, VirtualTime Since)> _waiting = new();
    private readonly LinkedList<(QueryGroup Group, VirtualTime Since)> _open = new();

    // How many queries of the first waiting group have been sent.
    private long _sentOfFirst;
    private long _openRequests;
    private bool _isWatching;

    private bool HasRoom => _openRequests < (_areSingle ? SinglesOpenMax : QueryTraffic.WaitingMax / 2);

    /// <summary>Sends queries as soon as there is room.</summary>
    public void Add(QueryGroup group)
    {
        _waiting.Enqueue((group, time.Now));
        SendWaiting();
        if (!_isWatching)
            WatchTimeouts();
    }

    private void SendWaiting()
    {
        while (_waiting.TryPeek(out (QueryGroup Group, VirtualTime Since) first))
        {
            bool isTooLate = time.Now - first.Since >= _waitMax;
            if (!isTooLate && !HasRoom)
                return;
            long left = first.Group.Count - _sentOfFirst;
            QueryGroup part = first.Group.Part(_sentOfFirst, isTooLate ? left : Math.Min(left, target.QueriesMax));
            _sentOfFirst = part.Count == left ? 0 : _sentOfFirst + part.Count;
            if (part.Count == left)
                _waiting.Dequeue();
            if (isTooLate)
                ended(new Queried(node, part, QueryStep.GivenUp));
            else
                Send(part);
        }
    }

    private void Send(QueryGroup group)
    {
        LinkedListNode<(QueryGroup Group, VirtualTime Since)> request = _open.AddLast((group, time.Now));
        _openRequests += RequestsOf(group);
        target.Ask((int)group.Count, applied =>
        {
            if (request.List is null)
                return; // It has timed out.
            Close(request, applied is null ? QueryStep.Refused : QueryStep.Answered, applied ?? default);
            SendWaiting();
        });
    }

    private void Close(LinkedListNode<(QueryGroup Group, VirtualTime Since)> request, QueryStep step, LogIndex applied = default)
    {
        _open.Remove(request);
        _openRequests -= RequestsOf(request.Value.Group);
        ended(new Queried(node, request.Value.Group, step, applied));
    }

    private void WatchTimeouts()
    {
        while (_open.First is { } oldest && time.Now - oldest.Value.Since >= _answerTimeout)
            Close(oldest, QueryStep.GivenUp);
        SendWaiting();
        _isWatching = _open.Count > 0;
        if (_isWatching)
            time.After(_waitMax, WatchTimeouts);
    }

    private long RequestsOf(QueryGroup group) => _areSingle ? group.Count : 1;
}
