using Aurigraph.Applications.Schedules;

namespace Aurigraph.Node.Calls;

/// <summary>A call that the application is executing. The default stands for none.</summary>
/// <param name="Place">Where it is in the log.</param>
/// <param name="Kind">The position of its kind, from 0.</param>
public readonly record struct RunningCall(CallPlace Place, int Kind)
{
    /// <summary>Whether the node has already stopped once during this call.</summary>
    public bool HasStoppedNode { get; init; }
}
