using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Draws;

/// <summary>Where a measurement of a simulated load is expected with a probability of 90 %. It covers the error of the model and the
/// <see cref="UnknownCosts"/>, with the user's choices as stated.</summary>
/// <param name="Low">The low end, transactions per second; not negative.</param>
/// <param name="High">The high end; at least the simulated load.</param>
public sealed record LikelyRange(double Low, double High)
{
    private const int Samples = 64;
    private const double Tail = 0.05;

    /// <summary>The narrower range if disks, NICs and hosts are as the scenario states them; null if that was not determined.</summary>
    public LikelyRange? OnStatedHardware { get; init; }

    /// <summary>Samples the unknown costs. Each sample moves the load as far as it moves the lowest ceiling.</summary>
    /// <param name="scenario">The scenario with its inputs as stated.</param>
    /// <param name="draws">Its uncertain inputs.</param>
    /// <param name="tps">The simulated load; above 0.</param>
    public static LikelyRange Of(ExperimentDefinition scenario, IScenarioDraws draws, double tps)
    {
        LikelyRange all = Over(UnknownCosts.Include, scenario, draws, tps);
        bool guessesHardware = draws.Inputs.Any(input => UnknownCosts.IsOfHardware(input.Path));
        LikelyRange stated = !guessesHardware ? all
            : Over(path => UnknownCosts.Include(path) && !UnknownCosts.IsOfHardware(path), scenario, draws, tps);
        return all with { OnStatedHardware = stated };
    }

    /// <summary>The range, widened until it contains two loads in transactions per second.</summary>
    public LikelyRange Containing(double low, double high) =>
        new(Math.Min(Low, low), Math.Max(High, high)) { OnStatedHardware = OnStatedHardware?.Containing(low, high) };

    private static LikelyRange Over(Func<string, bool> isUnknown, ExperimentDefinition scenario, IScenarioDraws draws, double tps)
    {
        double[] factors = [.. Factors(isUnknown, scenario, draws).DefaultIfEmpty(1)];
        (double low, double middle, double high) =
            (tps * Quantile.Of(factors, Tail), tps * Quantile.Median(factors), tps * Quantile.Of(factors, 1 - Tail));
        if (ErrorLedger.For(scenario)?.FactorsOf(LedgerMetric.Throughput) is { } error)
            (low, high) = error.Widen(low, middle, high);
        return new LikelyRange(SteadyLoad.Rounded(Math.Min(low, tps)), SteadyLoad.Rounded(Math.Max(high, tps)));
    }

    private static IEnumerable<double> Factors(Func<string, bool> isUnknown, ExperimentDefinition scenario, IScenarioDraws draws)
    {
        double stated = LowestCeiling.Of(scenario).Tps;
        int[] unknown = [.. draws.Inputs.Index().Where(input => isUnknown(input.Item.Path)).Select(input => input.Index)];
        if (unknown.Length == 0 || stated <= 0 || !double.IsFinite(stated))
            yield break;
        var sequence = new SobolSequence(scenario.Seed);
        for (int sample = 0; sample < Samples; sample++)
        {
            double?[] point = new double?[draws.Inputs.Count];
            foreach ((int dimension, int input) in unknown.Index())
                point[input] = sequence.At(sample, dimension);
            if (draws.At(point).Experiment is { } sampled)
                yield return Math.Min(LowestCeiling.Near(sampled, stated).Tps, ScenarioSearch.RateMax) / stated;
        }
    }
}
