using System.Net.Sockets;

namespace Aurigraph.Live.Network;

/// <summary>Incoming connections that have not identified themselves. Their number is limited: when one more arrives, the oldest is
/// closed. The same happens when file descriptors run out.</summary>
internal sealed class UnidentifiedConnections(int bound, DescriptorReserve descriptors)
{
    private readonly Lock _gate = new();
    private readonly LinkedList<IDisposable> _connections = new();
    private readonly HashSet<IDisposable> _evicted = [];

    public int Count
    {
        get
        {
            lock (_gate)
                return _connections.Count;
        }
    }

    /// <summary>Adds a connection.</summary>
    /// <param name="socket">Its socket.</param>
    /// <param name="connection">Disposing it closes the socket.</param>
    public LinkedListNode<IDisposable> Add(Socket socket, IDisposable connection)
    {
        IDisposable? oldest = null;
        LinkedListNode<IDisposable> node;
        lock (_gate)
        {
            if (_connections.Count == bound || (_connections.Count > 0 && descriptors.IsUsedBy(socket)))
            {
                oldest = _connections.First!.Value;
                _connections.RemoveFirst();
                _evicted.Add(oldest);
            }
            node = _connections.AddLast(connection);
        }
        oldest?.Dispose();
        return node;
    }

    /// <summary>Removes a connection that has identified itself or ended.</summary>
    /// <returns>False if it had already been closed to make room.</returns>
    public bool Remove(LinkedListNode<IDisposable> node)
    {
        lock (_gate)
        {
            if (_evicted.Remove(node.Value))
                return false;
            if (node.List is not null)
                _connections.Remove(node);
            return true;
        }
    }

    /// <summary>Closes all connections.</summary>
    public void Close()
    {
        lock (_gate)
        {
            foreach (IDisposable connection in _connections)
                connection.Dispose();
        }
    }
}
