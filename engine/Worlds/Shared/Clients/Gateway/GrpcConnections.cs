using Aurigraph.Units;

namespace Aurigraph.Worlds.Clients.Gateway;

/// <summary>The connections of clients that speak gRPC. The gateway places only a new connection, at the node that has the fewest. So a
/// node that returns gets no clients until other connections end.</summary>
internal sealed class GrpcConnections
{
    /// <summary>Guess: the clients of one node have at least so many connections.</summary>
    private const int PerNodeMin = 8;

    private readonly IClientClock _time;
    private readonly IReadOnlyList<Backend> _backends;
    private readonly Duration? _ageMax;
    private readonly SeededGenerator _ages;

    // By the node at which they began. Submissions take them in turn.
    private readonly SortedDictionary<NodeId, Queue<Connection>> _connections = [];
    private readonly NodeMap<int> _counts = new();

    /// <summary>Starts with the same number of connections at each node.</summary>
    /// <param name="time">Provides time.</param>
    /// <param name="backends">The admitting nodes.</param>
    /// <param name="ageMax">Nodes end a connection between half this age and this age; null if they never do.</param>
    /// <param name="ages">Draws those ages.</param>
    public GrpcConnections(IClientClock time, IReadOnlyList<Backend> backends, Duration? ageMax, SeededGenerator ages)
    {
        (_time, _backends, _ageMax, _ages) = (time, backends, ageMax, ages);
        // With a multiple of the other nodes, the connections of a lost node are divided evenly among them.
        int others = Math.Max(1, backends.Count - 1);
        int perNode = (PerNodeMin + others - 1) / others * others;
        foreach (Backend backend in backends)
        {
            _connections.Add(backend.Node, new(Enumerable.Range(0, perNode).Select(_ => new Connection(backend, DrawEnd()))));
            _counts.At(backend.Node) = perNode;
        }
    }

    /// <summary>The nodes that could serve clients, but have no connection.</summary>
    public IEnumerable<NodeId> Unused => _backends.Where(b => !b.IsOut && _counts[b.Node] == 0).Select(b => b.Node);

    /// <summary>Takes the next connection of a node's clients, and returns where it leads; null if all nodes are out.</summary>
    public Backend? Next(NodeId addressed)
    {
        Queue<Connection> own = _connections[addressed];
        Connection connection = own.Dequeue();
        own.Enqueue(connection);
        if (connection.To is { IsOut: true } lost)
            Close(lost);
        else if (connection.To is null || connection.EndsAt <= _time.Now)
            Reconnect(connection);
        return connection.To;
    }

    /// <summary>Ends the connections to a node that is out. Their clients connect again at once.</summary>
    public void Close(Backend lost)
    {
        foreach (Connection connection in _connections.Values.SelectMany(own => own).Where(connection => connection.To == lost))
            Reconnect(connection);
    }

    private void Reconnect(Connection connection)
    {
        if (connection.To is { } before)
            _counts.At(before.Node)--;
        (connection.To, connection.EndsAt) = (_backends.Where(b => !b.IsOut).MinBy(b => _counts[b.Node]), DrawEnd());
        if (connection.To is { } after)
            _counts.At(after.Node)++;
    }

    private VirtualTime DrawEnd() => _ageMax is { } age ? _time.Now + (age * ((1 + _ages.NextDouble()) / 2)) : VirtualTime.Never;

    private sealed class Connection(Backend to, VirtualTime endsAt)
    {
        /// <summary>Null while its client finds no node.</summary>
        public Backend? To { get; set; } = to;

        public VirtualTime EndsAt { get; set; } = endsAt;
    }
}
