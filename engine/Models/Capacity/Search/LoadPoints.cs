using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Runs a scenario at loads up to its knee, for the finality, memory and gap that a report shows.</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="settings">The service level.</param>
/// <param name="scenario">The scenario.</param>
/// <param name="log">Records every probe.</param>
/// <param name="first">Its knee; it has one.</param>
internal sealed class LoadPoints(
    IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, ProbeLog log, FoundKnee first)
{
    private const double UsualShare = 0.7;
    private static readonly Duration UsualWindowMin = Duration.FromSeconds(2);
    private static readonly Duration BeforeLoss = Duration.FromSeconds(2);
    private static readonly Duration AfterLoss = Duration.FromSeconds(8);
    private static readonly double[] CurveShares = [0.25, 0.5, 0.85];

    private readonly ulong _seed = settings.FirstSeed(scenario);
    private readonly double _knee = first.Bracket.Sustained!.Value;
    private readonly SteadyRun _sustained = first.Run!;

    /// <summary>Runs 70 % of the knee, and then loses a container at that load.</summary>
    /// <returns>The run, and the gap of <see cref="GapAsync"/>.</returns>
    public async Task<(LoadPoint Point, double? GapMs)> AtSeventyPercentAsync(CancellationToken cancellation)
    {
        double rate = SteadyLoad.Rounded(_knee * UsualShare);
        var length = ProbeLength.Of(scenario, new PlanTarget(rate, settings.Conditions), first.CareNearby);
        var window = Duration.Max(length.Least, UsualWindowMin);
        SteadyRun? brief = settings.IsThorough ? null : await RunAsync(rate, length.Warmup, window, cancellation).ConfigureAwait(false);
        (LoadPoint point, SteadyRun run) = await PointAsync(rate, brief, cancellation).ConfigureAwait(false);
        return (point, await GapAsync(run, rate, cancellation).ConfigureAwait(false));
    }

    /// <summary>Returns the figures at the knee. Unless the study is thorough, they come from the run that sustained it.</summary>
    public async Task<LoadPoint> AtKneeAsync(CancellationToken cancellation) =>
        (await PointAsync(_knee, settings.IsThorough ? null : _sustained, cancellation).ConfigureAwait(false)).Point;

    /// <summary>Adds probes below the knee to the log, for the curve of finality against load.</summary>
    public Task CurveAsync(CancellationToken cancellation) => Task.WhenAll(CurveShares.Select(share => AddAsync(share, cancellation)));

    /// <summary>Adds only the lowest of those probes.</summary>
    public Task LightAsync(CancellationToken cancellation) => AddAsync(CurveShares[0], cancellation);

    /// <summary>The longest time without finality in milliseconds, when the container of the leader dies and stays down. It is infinite
    /// if finality does not return, and null if there is no leader.</summary>
    private async Task<double?> GapAsync(SteadyRun undisturbed, double rate, CancellationToken cancellation)
    {
        Duration before = settings.IsThorough ? BeforeLoss : Duration.Zero, at = undisturbed.Experiment.Warmup + before;
        // Both runs are identical until the crash, so the undisturbed one shows which node leads then.
        if (undisturbed.Result.Leaders.LastOrDefault(l => l.StartMs <= at.Milliseconds) is not { } leading)
            return null;
        Duration warmup = undisturbed.Experiment.Warmup - undisturbed.Quiet;
        ExperimentDefinition experiment = SteadyLoad.AtWorst(scenario, rate, _seed, undisturbed.Quiet, warmup, before + AfterLoss) with
        {
            Faults = [new CrashFault(at, scenario.Deployment.ContainerOf(leading.Leader).Id, null, null, null)],
            Thresholds = [],
        };
        RunResult result = await runner.RunAsync(experiment, new EarlyEnd(AfterRecovery: !settings.IsThorough), cancellation)
            .ConfigureAwait(false);
        double gap = result.Steadiness!.LongestGap;
        return gap >= AfterLoss.Milliseconds ? double.PositiveInfinity : gap;
    }

    private async Task AddAsync(double share, CancellationToken cancellation)
    {
        var probe = new Trial(runner, settings.Conditions) { Care = first.CareNearby };
        log.Add(scenario, await probe.AskAsync(scenario, SteadyLoad.Rounded(_knee * share), _seed, cancellation).ConfigureAwait(false));
    }

    /// <summary>Extends a short run to the scenario's duration. Without one, or if memory would be short by then, it simulates all of
    /// that time.</summary>
    private async Task<(LoadPoint Point, SteadyRun Run)> PointAsync(double rate, SteadyRun? brief, CancellationToken cancellation)
    {
        if (brief is not null && RunExtension.To(brief.Experiment, brief.Result, scenario.Warmup, scenario.Duration) is { } extended)
            return (new LoadPoint(rate, extended), brief);
        SteadyRun whole = await RunAsync(rate, scenario.Warmup, scenario.Duration, cancellation).ConfigureAwait(false);
        return (new LoadPoint(rate, whole.Result), whole);
    }

    private Task<SteadyRun> RunAsync(double rate, Duration warmup, Duration window, CancellationToken cancellation) =>
        new Trial(runner, settings.Conditions).MeasureAsync(scenario, rate, warmup, window, EarlyEnd.Never, cancellation);
}
