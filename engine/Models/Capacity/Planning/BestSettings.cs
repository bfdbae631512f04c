using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>What a scenario sustains with other settings, but the same hardware, nodes, signature checks and archives.</summary>
/// <param name="Changes">The settings; at least one.</param>
/// <param name="CeilingTps">The lowest ceiling with them.</param>
/// <param name="SustainedTps">A load that a simulation has sustained; the knee may be higher.</param>
public sealed record BestSettings(IReadOnlyList<PlanChange> Changes, double CeilingTps, double SustainedTps)
{
    private const double GainMin = 1.05;

    /// <summary>The shares of the ceiling that are tried, until one is sustained.</summary>
    private static readonly double[] Shares = [0.8, 0.54, 0.36, 0.24, 0.16];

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
        (double ceiling, string limit) = LowestCeiling.Of(best.Experiment);
        if (space.Changes(best) is not [_, ..] changes || !double.IsFinite(ceiling))
            return null;
        // Guess: the first two fail on a busy disk, from which validators also read for the nodes that follow them.
        IEnumerable<double> shares = limit == Resources.DiskBandwidth ? Shares.Skip(2) : Shares;
        foreach (double tps in shares.Select(share => Planner.Rounded(share * ceiling)).TakeWhile(tps => tps > 1.25 * knee.Tps))
        {
            PlanTarget load = knee with { Tps = tps };
            if ((await DesignTrial.RunAsync(runner, best.Experiment, load, space.Rules).ConfigureAwait(false)).IsConfirmed)
                return new BestSettings(changes, ceiling, tps);
        }
        return null;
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
