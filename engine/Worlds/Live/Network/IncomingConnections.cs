using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>Incoming connections that have identified themselves. A peer has one per lane. A new connection replaces an old one and waits
/// until that has ended, so that the lane keeps its order.</summary>
internal sealed class IncomingConnections(int bound)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<(NodeId, TrafficClass), Entry> _byLane = [];
    private readonly HashSet<Entry> _all = [];
    private bool _closed;

    public int Count
    {
        get
        {
            lock (_gate)
                return _all.Count;
        }
    }

    /// <summary>Runs a connection until it ends.</summary>
    /// <param name="connection">The connection. Disposing it ends it.</param>
    /// <param name="lane">The lane of a peer; null for a client.</param>
    /// <param name="run">Sends and receives until the connection ends.</param>
    /// <returns>Why it ended; null when one side closed it.</returns>
    public async Task<Exception?> RunAsync(IDisposable connection, (NodeId, TrafficClass)? lane, Func<Task<Exception?>> run)
    {
        var entry = new Entry(connection);
        Entry? earlier = null;
        lock (_gate)
        {
            if (_closed || _all.Count >= bound)
                return null;
            _all.Add(entry);
            if (lane is { } key)
            {
                _byLane.TryGetValue(key, out earlier);
                _byLane[key] = entry;
            }
        }
        try
        {
            if (earlier is not null)
            {
                earlier.Connection.Dispose();
                await earlier.Ended.Task.ConfigureAwait(false);
            }
            return await run().ConfigureAwait(false);
        }
        finally
        {
            lock (_gate)
            {
                _all.Remove(entry);
                if (lane is { } key && _byLane.TryGetValue(key, out Entry? latest) && latest == entry)
                    _byLane.Remove(key);
            }
            entry.Ended.SetResult();
        }
    }

    /// <summary>Ends all connections and accepts no more.</summary>
    public async Task CloseAsync()
    {
        Entry[] all;
        lock (_gate)
        {
            _closed = true;
            all = [.. _all];
        }
        foreach (Entry entry in all)
            entry.Connection.Dispose();
        await Task.WhenAll(all.Select(e => e.Ended.Task)).ConfigureAwait(false);
    }

    private sealed class Entry(IDisposable connection)
    {
        public IDisposable Connection { get; } = connection;

        public TaskCompletionSource Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
