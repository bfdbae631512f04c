using Aurigraph.Experiment;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>Finds out which validator leads at the beginning of a simulation.</summary>
public static class FirstLeader
{
    /// <summary>The first elections are over after this many of the longest election timeouts.</summary>
    private const long SettlingTimeouts = 3;

    private const long TimeoutsMax = 20;

    /// <summary>Simulates the beginning of an experiment without its faults.</summary>
    /// <returns>The leader; none if there is none within 20 election timeouts.</returns>
    /// <exception cref="OperationCanceledException">It was cancelled.</exception>
    public static NodeId Of(ExperimentDefinition experiment, CancellationToken cancellation)
    {
        Duration timeout = experiment.Consensus.ElectionTimeoutMax;
        // Faults also say which validators are members at first, so they are moved away and not removed.
        Duration end = timeout * TimeoutsMax;
        using var world = new SimulatedWorld(
            experiment with { Faults = [.. experiment.Faults.Select(f => f with { At = f.At + end })] }, new Trace());
        for (Duration time = timeout * SettlingTimeouts; time < end && world.Recorder.Leadership.Leader.IsNone; time += timeout)
        {
            world.Kernel.RunUntil(VirtualTime.Zero + time, cancellation);
            cancellation.ThrowIfCancellationRequested();
        }
        return world.Recorder.Leadership.Leader;
    }
}
