using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Calibration.Fitting.ReferenceRuns;

/// <summary>Observes the peak memory of the containers of a live run.</summary>
internal static class MemoryPeaks
{
    /// <summary>How far the peak of a container is from the model, as a share of it: a standard deviation.</summary>
    private const double PeakError = 0.04;

    private const double StepSeconds = 0.2;

    /// <summary>One observation, in bytes, for each container whose memory was measured.</summary>
    /// <param name="experiment">An experiment with a constant load and no faults. Its containers must have memory to spare, so that it
    /// does not limit their heaps.</param>
    /// <param name="live">Its live run, with a process of its own for each container or node.</param>
    public static IEnumerable<Observation> Of(ExperimentDefinition experiment, RunResult live)
    {
        foreach ((Container container, ContainerFigures figures) in experiment.Deployment.Containers.Zip(live.Containers))
        {
            if (figures.MemoryPeak <= 0)
                continue;
            HeldMemory peak = Peak(experiment, live, container, figures);
            double error = PeakError * figures.MemoryPeak;
            yield return new Observation($"{container.Id} of `{experiment.Name}`", peak.Counts, figures.Memory.Runtime, error)
            {
                Known = peak.KnownBytes,
            };
        }
    }

    /// <summary>Passes the load of a run through a container, and returns what it holds when the priors make that largest.</summary>
    private static HeldMemory Peak(ExperimentDefinition experiment, RunResult live, Container container, ContainerFigures figures)
    {
        double seconds = experiment.LoadTime.Seconds;
        double tps = live.Throughput.Final / seconds, batches = live.Nodes.Max(node => node.AppliedIndex) / seconds;
        // The heap keeps its size when a mempool shrinks, so the peak of memory may come after that of the mempool.
        MemoryByAccount[] seen =
            [figures.Memory, .. live.Resources.Where(s => s.Container == container.Id).SelectMany(s => s.Rows).Select(r => r.Memory)];
        (long mempool, long bodies) = (seen.Max(held => held.Mempool), seen.Max(held => held.Bodies));
        var model = new MemoryModel(experiment, container, NodeCosts.None);
        int steps = (int)Math.Ceiling(seconds / StepSeconds);
        return Enumerable.Range(0, steps).Select(_ => model.Pass(seconds / steps, tps, batches, mempool, bodies))
            .MaxBy(held => held.Bytes(cost => ReferencePriors.Memory.First(prior => prior.Cost == cost).Expected))!;
    }
}
