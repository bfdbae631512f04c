using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>What a scenario sustains with other settings, but the same hardware, nodes, signature checks and archives.</summary>
/// <param name="Changes">The settings; at least one.</param>
/// <param name="CeilingTps">The lowest ceiling with them.</param>
/// <param name="SustainedTps">The highest load that a simulation has sustained. The knee may be up to half as high again.</param>
public sealed record BestSettings(IReadOnlyList<PlanChange> Changes, double CeilingTps, double SustainedTps)
{
    private const double GainMin = 1.05;

    /// <summary>Nodes that follow from a busy disk fall behind far below the ceiling, so the first load is this share of it.</summary>
    private const double FirstShare = 0.36;

    private const double Step = 1.5;
    private const int TriesMax = 3;

    private static readonly PlanRules SameHardware = new()
    {
        Fixed = ["deployment.containers[*].count", "deployment.containers[*].nodes"],
        Kept = Enum.GetValues<Safeguard>(),
    };

    /// <summary>Finds the settings; null if none sustain a quarter more than the scenario.</summary>
    /// <param name="runner">Runs the simulations.</param>
    /// <param name="scenario">The scenario.</param>
    /// <param name="groups">The number of containers of each of its entries.</param>
    /// <param name="knee">Its knee, above 0, with the service level.</param>
    /// <param name="cancellation">Cancels the simulations.</param>
    /// <exception cref="OperationCanceledException">They were cancelled.</exception>
    public static async Task<BestSettings?> FindAsync(
        IProbeRunner runner, ExperimentDefinition scenario, IReadOnlyList<int> groups, PlanTarget knee, CancellationToken cancellation)
    {
        var space = new DesignSpace(new Design(scenario, groups), knee, SameHardware with { Deadline = cancellation });
        Design best = Climb(space);
        double ceiling = LowestCeiling.Of(best.Experiment).Tps;
        if (space.Changes(best) is not [_, ..] changes || !double.IsFinite(ceiling))
            return null;
        (BestSettings? found, bool hasFailed, double least) = (null, false, 1.25 * knee.Tps);
        double tps = Math.Max(least, FirstShare * ceiling);
        for (int tried = 0; tried < TriesMax && tps >= least && tps < ceiling && !(hasFailed && found is not null); tried++)
        {
            PlanTarget load = knee with { Tps = Planner.Rounded(tps) };
            if ((await DesignTrial.RunAsync(runner, best.Experiment, load, space.Rules).ConfigureAwait(false)).IsConfirmed)
                (found, tps) = (new BestSettings(changes, ceiling, load.Tps), tps * Step);
            else
                (hasFailed, tps) = (true, tps / Step);
        }
        return found;
    }

    /// <summary>Takes the single option that raises the lowest ceiling most, as long as one does.</summary>
    private static Design Climb(DesignSpace space)
    {
        double CeilingOf(int[] choice) => space.At(choice) is { } design && Planner.IsMet(design.Experiment, space.Target, 0)
            ? LowestCeiling.Of(design.Experiment).Tps : 0;
        (int[] best, double ceiling) = (new int[space.Sizes.Count], LowestCeiling.Of(space.Now.Experiment).Tps);
        while (true)
        {
            (int[] next, double higher) = space.Sizes.SelectMany((options, axis) => Enumerable.Range(0, options)
                .Where(option => option != best[axis]).Select(option => (int[])[.. best[..axis], option, .. best[(axis + 1)..]]))
                .Select(choice => (Choice: choice, Tps: CeilingOf(choice))).DefaultIfEmpty().MaxBy(tried => tried.Tps);
            if (higher <= GainMin * ceiling)
                return space.At(best) ?? space.Now;
            (best, ceiling) = (next, higher);
        }
    }
}
