using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Search;

/// <summary>Tests whether a design sustains a load. It runs one simulation, whose window grows until <see cref="SteadyState"/> has no
/// doubt, or until the <see cref="ProbeLength"/> is used up.</summary>
/// <param name="Runner">Runs the simulations.</param>
/// <param name="ServiceLevel">The conditions that a load must meet.</param>
public sealed record LoadProbe(IProbeRunner Runner, IReadOnlyList<Threshold> ServiceLevel)
{
    /// <summary>How much it must have seen before a load passes.</summary>
    public ProbeCare Care { get; init; } = ProbeCare.Usual;

    /// <summary>Tests one rate.</summary>
    /// <param name="scenario">The scenario with the costs to use.</param>
    /// <param name="rate">Offered transactions per second, positive.</param>
    /// <param name="seed">Seed of the run.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public async Task<Probe> AskAsync(ExperimentDefinition scenario, double rate, ulong seed, CancellationToken cancellation) =>
        (await RunAsync(scenario, rate, seed, cancellation).ConfigureAwait(false)).Probe;

    /// <summary>Like <see cref="AskAsync"/>, and also returns the run.</summary>
    internal async Task<(Probe Probe, SteadyRun Run)> RunAsync(
        ExperimentDefinition scenario, double rate, ulong seed, CancellationToken cancellation)
    {
        ExperimentDefinition aged = RecordLoad.AtJudgedAge(scenario, rate);
        var length = ProbeLength.Of(aged, new PlanTarget(rate, ServiceLevel), Care);
        SteadyRun run = await new SteadyRunner(Runner, new EarlyEnd(length))
            .RunAsync(aged, rate, seed, length.Warmup, length.Most, ServiceLevel, cancellation).ConfigureAwait(false);
        RunResult result = run.Result;
        SteadyVerdict verdict = SteadyState.Judge(run.Experiment, result, length);
        // The run repeats the worst stretch of a trace, whereas a rate is the mean of the whole trace.
        double stretch = WorstStretch.Of(scenario.Workload).Mean;
        var probe = new Probe(rate, seed, run.Experiment.Duration.Seconds, result.Throughput.CommittedTps / stretch, result.Finality,
            verdict.Outcome == SteadyOutcome.Sustained, verdict.Reason)
        {
            Outcome = verdict.Outcome,
            KeptUpTps = verdict.KeptUpTps / stretch,
            HoldsForSeconds = verdict.HoldsForSeconds,
            TraceHash = result.TraceHash,
        };
        // A horizon counts from the scenario's own state.
        Workload young = run.Experiment.Workload with { Accounts = scenario.Workload.Accounts };
        return (probe, run with { Experiment = run.Experiment with { Workload = young } });
    }
}
