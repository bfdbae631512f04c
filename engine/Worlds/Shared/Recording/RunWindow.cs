using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>The measurement window of a run, [start, end).</summary>
public readonly record struct RunWindow(VirtualTime Start, VirtualTime End)
{
    /// <summary>Its length.</summary>
    public Duration Length => End - Start;

    /// <summary>Returns the part of the window before a time; empty if that time is before its start.</summary>
    public RunWindow Until(VirtualTime end) => this with { End = VirtualTime.Max(Start, VirtualTime.Min(End, end)) };

    /// <summary>Returns whether a time lies in the window.</summary>
    public bool Contains(VirtualTime time) => time >= Start && time < End;

    /// <summary>Returns whether a time, in nanoseconds since the start of the run, lies in the window.</summary>
    public bool Contains(long nanoseconds) => nanoseconds >= Start.Nanoseconds && nanoseconds < End.Nanoseconds;
}
