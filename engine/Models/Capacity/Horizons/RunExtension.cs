using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>Projects the figures of a steady run that depend on its length to a longer run: peaks of memory, and bytes sent. Rates and
/// percentiles stay as measured.</summary>
internal static class RunExtension
{
    /// <summary>Returns the result as if the run had had another warm-up and window.</summary>
    /// <param name="experiment">A steady load.</param>
    /// <param name="result">Its whole run.</param>
    /// <param name="warmup">The other time under load before the window; the load rises during its first half.</param>
    /// <param name="window">The other window.</param>
    /// <returns>Null if a container would need more memory than it has, because only a simulation shows what follows.</returns>
    public static RunResult? To(ExperimentDefinition experiment, RunResult result, Duration warmup, Duration window)
    {
        var pace = SteadyPace.Of(experiment, result);
        double loaded = Math.Max(pace.LoadedSeconds, (0.75 * warmup.Seconds) + window.Seconds);
        MemoryGrowth[] growth = Horizon.Memory(experiment, result, pace, new StoredGrowth(experiment, pace, []));
        if (growth.Any(g => g.Needed(loaded) > g.Container.Memory.Bytes))
            return null;
        double longer = window.Seconds / experiment.Duration.Seconds;
        return result with
        {
            Containers = [.. result.Containers.Select(c =>
                Grown(c, growth.First(g => g.Container.Id == c.Id).Added(pace.LoadedSeconds, loaded)))],
            Nodes = [.. result.Nodes.Select(n =>
                n with { EgressBytes = (long)(n.EgressBytes * longer), IngressBytes = (long)(n.IngressBytes * longer) })],
        };
    }

    private static ContainerFigures Grown(ContainerFigures container, MemoryByAccount added)
    {
        MemoryByAccount had = container.Memory;
        MemoryByAccount grown = had with
        {
            Log = had.Log + added.Log,
            StateCache = had.StateCache + added.StateCache,
            WriteBuffer = had.WriteBuffer + added.WriteBuffer,
            Runtime = had.Runtime + added.Runtime,
        };
        return container with { Memory = grown, MemoryPeak = grown.Total };
    }
}
