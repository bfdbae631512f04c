using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Offers a load only until its throughput is known, and does not wait for what is still in flight. It sees an overload, late
/// transactions and a node that clearly falls behind, but nothing that develops slowly, such as a buffer that fills.</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="serviceLevel">The conditions. Only limits on finality count.</param>
/// <param name="pace">How long warm-up and window must be.</param>
internal sealed class BriefProbe(IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel, ShortRuns pace)
{
    /// <summary>A throughput that falls short of the load by more than this share is an overload. Less may be chance.</summary>
    public const double ShortfallMin = 0.025;

    /// <summary>A guess: finality near the knee may miss a limit if its mean under a rising load exceeds this share of it.</summary>
    private const double TightShare = 0.4;

    /// <summary>Tests one rate.</summary>
    /// <param name="scenario">The scenario with the costs to use.</param>
    /// <param name="rate">Offered transactions per second, positive.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public async Task<BriefAnswer> AskAsync(ExperimentDefinition scenario, double rate, ulong seed, CancellationToken cancellation)
    {
        Duration window = pace.Window(rate) * ThroughputWatch.Reserve;
        // The window is too short for the shape of a trace, so its peak stands for it.
        double peak = TracePeak.Factor(scenario.Workload);
        SteadyRun run = await new SteadyRunner(runner, EarlyEnd.Measured)
            .RunAsync(TracePeak.Even(scenario), rate * peak, seed, pace.Warmup, window, serviceLevel, cancellation).ConfigureAwait(false);
        (RunResult result, SteadinessSeries series) = (run.Result, run.Result.Steadiness!);
        // A slope depends less than a count on where the ends of the window fall between two commits.
        double[] final = [.. series.Final.Skip(series.SamplesBefore(run.Experiment.Warmup) - 1).Select(n => (double)n)];
        double throughput = Math.Max(0, Math.Min(BacklogTrend.Of(final, series.StepSeconds).Slope, OfSlowestNode(run, series)));
        (SteadyOutcome outcome, string reason) = Judge(result, throughput);
        throughput /= peak;
        double seconds = Math.Round((final.Length - 1) * series.StepSeconds, 1);
        var probe = new Probe(rate, seed, seconds, throughput, result.Finality, outcome == SteadyOutcome.Sustained, reason)
        {
            Outcome = outcome,
            TraceHash = result.TraceHash,
            VirtualSeconds = result.Wall.VirtualSeconds ?? 0,
        };
        return new BriefAnswer(probe, IsTight(run, series));
    }

    /// <summary>Finality waits only for the fastest nodes, but a knee needs all. Returns the transactions per second that the slowest
    /// applies, counting only the growth of its lag that chance does not explain; infinite if there is none.</summary>
    private static double OfSlowestNode(SteadyRun run, SteadinessSeries series)
    {
        int from = series.SamplesBefore(run.Experiment.Warmup);
        double entriesPerSecond = run.Result.Consensus.CommittedEntries / ((series.Final.Count - from) * series.StepSeconds);
        double lost = series.Lags.Select(lag => BacklogTrend.Of([.. lag.Entries.Skip(from - 1)], series.StepSeconds))
            .Select(trend => trend.Low).DefaultIfEmpty().Max();
        return lost > 0 && entriesPerSecond > 0 ? run.Result.Throughput.AdmittedTps * (1 - (lost / entriesPerSecond))
            : double.PositiveInfinity;
    }

    private (SteadyOutcome Outcome, string Reason) Judge(RunResult result, double throughput)
    {
        double offered = result.Throughput.OfferedTps;
        if (throughput < (1 - ShortfallMin) * offered)
        {
            return (SteadyOutcome.Overloaded,
                FormattableString.Invariant($"of {offered:0} transactions per second, it kept up with {throughput:0}"));
        }
        foreach ((Threshold condition, ThresholdOutcome outcome) in serviceLevel.Zip(result.Thresholds))
        {
            if (condition.LimitedFinality is not null && outcome.Actual is { } actual && actual > condition.Limit)
                return (SteadyOutcome.MissesServiceLevel, FormattableString.Invariant($"{condition.Expression} fails: {actual:0.###} ms"));
        }
        return (SteadyOutcome.Sustained, "");
    }

    /// <summary>An overload says nothing about finality at the knee. The rise of its load does, from 40 to 80 % of the rate.</summary>
    private bool IsTight(SteadyRun run, SteadinessSeries series)
    {
        Duration rise = pace.Warmup / 2;
        int from = series.SamplesBefore(run.Quiet + (rise * 0.4));
        int until = series.SamplesBefore(run.Quiet + (rise * 0.8));
        double? mean = series.MeanFinality.Take(until).Skip(from).Average();
        return serviceLevel.Any(c => c.LimitedFinality is not null && !(mean < TightShare * c.Limit));
    }
}

/// <summary>What a <see cref="BriefProbe"/> found.</summary>
/// <param name="Probe">Its figures and outcome.</param>
/// <param name="IsTight">Whether a limit on finality may fail below the throughput.</param>
internal sealed record BriefAnswer(Probe Probe, bool IsTight);
