using Aurigraph.Consensus.Log;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Measures how long validators wait for their entries to become durable, with the time in the queues of store and disk.</summary>
public sealed class LogWriteRecorder(RunWindow window)
{
    // The writes in progress of each validator, by their last entry. They complete in order.
    private readonly NodeMap<Queue<(LogIndex Last, VirtualTime Began)>?> _open = new();
    private long _count;
    private double _sumMs;

    /// <summary>Mean time of the writes that ended in the measurement window; null if there are none.</summary>
    public double? MeanMs => _count == 0 ? null : _sumMs / _count;

    /// <summary>A validator began to write entries up to an index.</summary>
    public void OnAppended(NodeId node, LogIndex last, VirtualTime now) => (_open.At(node) ??= new()).Enqueue((last, now));

    /// <summary>A write of entries up to an index is durable.</summary>
    public void OnDurable(NodeId node, LogIndex last, VirtualTime now)
    {
        while (_open[node] is { } open && open.TryDequeue(out (LogIndex Last, VirtualTime Began) write))
        {
            if (write.Last != last)
                continue;
            if (window.Contains(now))
                (_count, _sumMs) = (_count + 1, _sumMs + (now - write.Began).Milliseconds);
            return;
        }
    }

    /// <summary>A node died, and its writes in progress with it.</summary>
    public void OnDied(NodeId node) => _open[node]?.Clear();
}
