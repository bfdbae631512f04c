using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Reports.Causes;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Reports.Workloads;

namespace Aurigraph.Reports;

/// <summary>Completes the measurements of a run with statistics: the interval of the election rate, and the outcomes of the thresholds.
/// Simulated and live runs both use it before their result is written.</summary>
public static class ResultCompletion
{
    /// <summary>Returns the result with its election rate over the observed window, its evaluated thresholds, and the warnings
    /// that follow from its figures. Completing a result again changes nothing.</summary>
    public static RunResult Complete(RunResult result, ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        RateInterval rate = PoissonInterval.PerHour(result.Consensus.Elections, ObservedSeconds(result, experiment));
        RunResult rated = result with
        {
            Slowdown = experiment.Live.Slowdown,
            ClientProtocol = experiment.Workload.Protocol.Name(),
            Software = experiment.Costs.Software,
            FailedCheck = experiment.Costs.FailedCheck,
            ApplicationName = experiment.OwnApplication()?.Name,
            ApplicationVersion = experiment.OwnApplication()?.Version,
            Consensus = result.Consensus with { ElectionsPerHour = rate },
        };
        return rated with { Thresholds = ThresholdEvaluator.Evaluate(rated, experiment), Warnings = Warnings(rated, experiment) };
    }

    /// <summary>The part of the measurement window that the run covered, in seconds; shorter than the window if the run was
    /// stopped.</summary>
    public static double ObservedSeconds(RunResult result, ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(experiment);
        double window = experiment.Duration.Seconds;
        return result.Partial ? Math.Clamp(RunSeconds(result) - experiment.Warmup.Seconds, 0, window) : window;
    }

    /// <summary>How long the run lasted, in seconds, with its warm-up.</summary>
    public static double RunSeconds(RunResult result)
    {
        ArgumentNullException.ThrowIfNull(result);
        return result.Wall.VirtualSeconds ?? result.Timeline.Sum(r => r.Seconds);
    }

    private static IReadOnlyList<Warning> Warnings(RunResult result, ExperimentDefinition experiment)
    {
        // Only the run shows that the load got a container killed, which gives a restart its effect.
        Deployment deployment = experiment.Deployment;
        HashSet<string> killed = [.. result.Containers.Where(c => c.MemoryKills > 0).Select(c => c.Id)];
        HashSet<(string Code, string Text)> disproved = [.. experiment.Faults.OfType<RestartFault>()
            .Where(f => deployment.NodesOf(f.Target).Any(n => killed.Contains(deployment.ContainerOf(n).Id)))
            .SelectMany(f => f.Warnings(experiment))];
        // They come first, because they change how all figures are to be read.
        Warning? stranded = result.Stranded is { Nodes: [var first, ..], Finding: var finding }
            ? new Warning(Warning.NotCaughtUp, $"{finding} {RunDiagnosis.OfLag(result, experiment, first)}".TrimEnd())
            : result.Warnings.FirstOrDefault(w => w.Code == Warning.NotCaughtUp);
        Warning? behind = NodesBehind.Of(result) is { } lag ? lag.Warning(RunDiagnosis.OfLag(result, experiment, lag.Nodes[0].Id)) : null;
        Warning? early = ShortWarmup.Of(result, experiment)?.Warning ?? ColdStart.Of(result, experiment);
        Warning?[] ofLoad =
        [
            QueryWords.Warning(result.Queries),
            RareKinds.Of(result, experiment),
            OutcomeWords.Failures(result),
            OutcomeWords.NoEffect(result.Outcomes.Where(counts => experiment.Workload.Mix?.Has(counts.Kind) ?? true)),
        ];
        Warning[] found = [.. new[] { stranded, early, behind }.Concat(ofLoad).OfType<Warning>()];
        return [.. found, .. result.Warnings.Where(w => found.All(f => f.Code != w.Code) && !disproved.Contains((w.Code, w.Text)))];
    }
}
