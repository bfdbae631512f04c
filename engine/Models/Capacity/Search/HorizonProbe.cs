using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>Chooses the load that a study judges over its horizon: the planned one if that is sustained, otherwise the highest that
/// is.</summary>
internal static class HorizonProbe
{
    /// <summary>Judges a scenario. That takes one more probe if its planned load is below the highest, and the search for one
    /// more knee if its state grows.</summary>
    /// <param name="runner">Runs the probe.</param>
    /// <param name="settings">Service level and horizon.</param>
    /// <param name="scenario">The scenario.</param>
    /// <param name="first">Its highest sustained load, and the run that sustained it.</param>
    /// <param name="cancellation">Cancels the probe.</param>
    /// <returns>The verdict, and the highest load against the age; that is null unless the state grows.</returns>
    public static async Task<(HorizonVerdict Verdict, CapacityCurve? ByAge)> JudgeAsync(
        IProbeRunner runner, CapacitySettings settings, ExperimentDefinition scenario, FoundKnee first, CancellationToken cancellation)
    {
        (SteadyRun judged, double highest) = (first.Run!, first.Bracket.Sustained!.Value);
        double planned = scenario.Workload.PeakRate > 0 ? Math.Min(scenario.Workload.PeakRate, highest) : highest;
        // Disks fill at the mean rate of a trace, whereas the highest run has its worst stretch.
        if (planned < highest || scenario.Workload.Trace is not null)
        {
            // Below the knee, a run needs time to show what grows, but few transactions.
            double transactions = (settings.IsThorough ? settings.Care : ProbeCare.Rough).Transactions;
            ProbeCare care = settings.Care with { Transactions = transactions, JudgesRareCalls = false };
            (Probe probe, SteadyRun run) = await new Trial(runner, settings.Conditions) { Care = care }
                .RunAsync(TracePeak.Even(scenario), planned, settings.FirstSeed(scenario), cancellation).ConfigureAwait(false);
            judged = probe.IsSustained ? run : judged;
        }
        Duration horizon = settings.Horizon ?? Horizon.DefaultFor(judged.Experiment);
        ExperimentDefinition steady = MeanLoad.For(judged.Experiment, planned, scenario);
        if (!Ageing.Grows(scenario) || first.Bracket.Refused is null)
            return (Horizon.Judge(steady, judged.Result, horizon), null);
        var ageing = new Ageing(MeanLoad.For(scenario, planned, scenario), planned);
        double old = await KneeAsync(runner, settings, ageing.At(horizon.Seconds), highest, cancellation).ConfigureAwait(false);
        var knees = new AgedKnees(highest, old, horizon.Seconds);
        return (Horizon.Judge(steady, judged.Result, horizon, knees), ageing.Curve(knees));
    }

    /// <summary>The knee of an aged scenario; 0 if it has none. A full disk is an end of its own, so the disks are large enough.</summary>
    private static async Task<double> KneeAsync(
        IProbeRunner runner, CapacitySettings settings, ExperimentDefinition aged, double young, CancellationToken cancellation)
    {
        Deployment unlimited = aged.Deployment with
        {
            Hosts = [.. aged.Deployment.Hosts.Select(host => host.WithDiskSize(null))],
            Containers = [.. aged.Deployment.Containers
                .Select(c => c with { DiskSize = null, Volume = c.Volume is null ? null : c.Volume with { Size = null } })],
        };
        double expected = Math.Min(young, CeilingLadder.Of(aged) is [var lowest, ..] ? lowest.Tps : young);
        if (expected <= 0)
            return 0;
        var judge = new DesignJudge(
            runner.For(ProbePurpose.Cases), settings with { IsThorough = false }, aged with { Deployment = unlimited }, new ProbeLog())
        {
            Expected = expected,
        };
        return (await judge.HighestAsync(cancellation).ConfigureAwait(false)).Bracket.Sustained ?? 0;
    }
}
