using Aurigraph.Simulation.Time;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>The baseline of the simulator: the priority queue of .NET and a virtual call for each event, which posts the next.</summary>
internal sealed class BareLoop : IKernelEvent
{
    private readonly DelayTable _delays = new();
    private readonly PriorityQueue<IKernelEvent, Key> _queue = new();
    private long _sequence;

    /// <summary>Fills the queue.</summary>
    public BareLoop(int pending)
    {
        for (int i = 0; i < pending; i++)
            Fire(0);
    }

    /// <summary>Fires so many events.</summary>
    public void Run(int events)
    {
        while (events-- > 0 && _queue.TryDequeue(out IKernelEvent? next, out Key key))
            next.Fire(key.Time);
    }

    /// <inheritdoc/>
    public void Fire(long argument) => _queue.Enqueue(this, new Key(argument + _delays.Next(), _sequence++));

    private readonly record struct Key(long Time, long Sequence) : IComparable<Key>
    {
        public int CompareTo(Key other) => Time != other.Time ? Time.CompareTo(other.Time) : Sequence.CompareTo(other.Sequence);
    }
}
