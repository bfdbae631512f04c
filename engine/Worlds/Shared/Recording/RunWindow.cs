using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>The measurement window of a run, [start, end). All recorders of a run share one, so it can end early for all at once.</summary>
/// <param name="start">Its start.</param>
/// <param name="end">Its planned end.</param>
public sealed class RunWindow(VirtualTime start, VirtualTime end)
{
    /// <summary>Its start.</summary>
    public VirtualTime Start { get; } = start;

    /// <summary>Its end.</summary>
    public VirtualTime End { get; private set; } = end;

    /// <summary>Its length.</summary>
    public Duration Length => End - Start;

    /// <summary>Lets the window end now, unless it has ended.</summary>
    /// <param name="now">The current time of the run; not before the start.</param>
    public void Close(VirtualTime now) => End = VirtualTime.Min(End, now);

    /// <summary>Returns the part of the window before a time; empty if that time is before its start.</summary>
    public RunWindow Until(VirtualTime time) => new(Start, VirtualTime.Max(Start, VirtualTime.Min(End, time)));

    /// <summary>Returns whether a time lies in the window.</summary>
    public bool Contains(VirtualTime time) => time >= Start && time < End;

    /// <summary>Returns whether a time, in nanoseconds since the start of the run, lies in the window.</summary>
    public bool Contains(long nanoseconds) => nanoseconds >= Start.Nanoseconds && nanoseconds < End.Nanoseconds;
}
