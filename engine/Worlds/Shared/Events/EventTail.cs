using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Events;

/// <summary>Keeps the last events of a run, so that a violation can be explained, and those around the latest possible start of a
/// standstill. Leaves out accepted load, which would soon displace everything else. Events become text only when somebody reads
/// them.</summary>
public sealed class EventTail : IEventLog
{
    /// <summary>The number of events kept, before a violation as well as around the start of a standstill.</summary>
    public const int Capacity = 2000;

    private readonly (VirtualTime At, NodeEvent What)[] _events = new (VirtualTime, NodeEvent)[Capacity];
    private long _count;

    // A copy of the events, made before later ones displace the start of the standstill. It is valid while _copied is not 0.
    private readonly (VirtualTime At, NodeEvent What)[] _copy = new (VirtualTime, NodeEvent)[Capacity];
    private long _copied;
    private long _copyAt;

    /// <inheritdoc/>
    public void Add(VirtualTime at, NodeEvent nodeEvent)
    {
        if (nodeEvent is Submitted or Admitted)
            return;
        _events[_count++ % Capacity] = (at, nodeEvent);
        if (_count == _copyAt)
        {
            _events.CopyTo(_copy, 0);
            _copied = _count;
        }
    }

    /// <summary>A standstill may start now: transactions start to wait, or some became final and others still wait.</summary>
    public void MayStandStill() => (_copied, _copyAt) = (0, _count + (Capacity / 2));

    /// <summary>Returns the last events, oldest first.</summary>
    public IReadOnlyList<RunEvent> Events() => Read(_events, _count);

    /// <summary>Returns the events around the last call of <see cref="MayStandStill"/>, oldest first: up to half of
    /// <see cref="Capacity"/> after it, and the others before it.</summary>
    public IReadOnlyList<RunEvent> AroundStandstill() => _copied > 0 ? Read(_copy, _copied) : Events();

    private static RunEvent[] Read((VirtualTime At, NodeEvent What)[] kept, long count)
    {
        var events = new RunEvent[Math.Min(count, Capacity)];
        for (int i = 0; i < events.Length; i++)
        {
            (VirtualTime at, NodeEvent what) = kept[(count - events.Length + i) % Capacity];
            events[i] = what.At(at);
        }
        return events;
    }
}
