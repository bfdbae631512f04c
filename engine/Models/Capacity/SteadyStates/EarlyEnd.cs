namespace Aurigraph.Capacity.SteadyStates;

/// <summary>When a run may end before its window does, because it has shown what it was started for. The instant depends only on virtual
/// time and counts, so it is the same on every machine.</summary>
/// <param name="Probe">The run is a probe of this length, and ends once its verdict is clear; null if it is none.</param>
/// <param name="AfterRecovery">Whether the run ends once transactions become final again after a fault.</param>
public sealed record EarlyEnd(ProbeLength? Probe = null, bool AfterRecovery = false)
{
    /// <summary>The run goes on to its end.</summary>
    public static EarlyEnd Never { get; } = new();
}
