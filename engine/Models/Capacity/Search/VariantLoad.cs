using Aurigraph.Capacity.Draws;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Search;

/// <summary>Estimates what a variant of a scenario sustains, for much less than a whole search.</summary>
public static class VariantLoad
{
    private const double Resolution = 1.08;

    /// <summary>Scales a simulated load by the lowest ceilings of the scenario and the variant.</summary>
    /// <param name="scenario">The scenario that was simulated.</param>
    /// <param name="tps">The load that it sustains, transactions per second.</param>
    /// <param name="variant">The variant.</param>
    /// <returns>Transactions per second; 0 if the variant does not fit its memory, and null if there is no ceiling to scale by.</returns>
    public static double? Calculated(ExperimentDefinition scenario, double tps, ExperimentDefinition variant)
    {
        double scaled = tps * LowestCeiling.Of(variant).Tps / LowestCeiling.Of(scenario).Tps;
        return double.IsFinite(scaled) ? scaled : null;
    }

    /// <summary>Finds the knee with rough probes.</summary>
    /// <param name="runner">Runs the simulations.</param>
    /// <param name="serviceLevel">The conditions that a load must meet.</param>
    /// <param name="variant">The variant; it fits its memory.</param>
    /// <param name="guess">The expected load, transactions per second; above 0.</param>
    /// <param name="cancellation">Cancels the simulations.</param>
    /// <returns>Transactions per second; 0 if even a tenth of the guess is not sustained.</returns>
    /// <exception cref="OperationCanceledException">The simulations were cancelled.</exception>
    public static async Task<double> SimulatedAsync(IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel,
        ExperimentDefinition variant, double guess, CancellationToken cancellation)
    {
        var probe = new Trial(runner, serviceLevel) { Care = ProbeCare.Rough };
        var search = new KneeSearch(probe, new ProbeLog(), Resolution) { Lowest = guess / 10, Highest = guess * 10 };
        return (await search.FindAsync(variant, variant.Seed, guess, cancellation).ConfigureAwait(false)).Bracket.Middle;
    }
}
