using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;
using MathNet.Numerics.Statistics;

namespace Aurigraph.Capacity.Planning;

/// <summary>The number of draws of all uncertain inputs in which a target can be reached.</summary>
/// <param name="Draws">Number of draws that give a valid scenario.</param>
/// <param name="Reached">Number of these draws in which some plan reaches the target.</param>
/// <param name="Decides">The input that best separates draws that reach the target from the others; null when none does so clearly.</param>
public sealed record PlanChances(int Draws, int Reached, UncertainInput? Decides)
{
    internal const int RateDraws = 64;

    private const int DrawCount = 32;

    /// <summary>An input separates the draws if its mean quantile differs by at least this much between draws that reach the target and
    /// draws that do not. For halves of all draws, random differences are about 0.1.</summary>
    private const double QuantileDistanceMin = 0.3;

    private const int GroupSizeMin = 4;

    /// <summary>Whether no draw reaches the target, so that it is ruled out whatever the inputs are.</summary>
    public bool IsForbidden => Reached == 0;

    /// <summary>Plans for 32 draws.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="reaches">Decides whether an experiment can reach the target.</param>
    /// <param name="seed">Seed of the draws.</param>
    /// <returns>Null when no input is uncertain.</returns>
    public static PlanChances? Of(IScenarioDraws scenario, Func<ExperimentDefinition, bool> reaches, ulong seed)
    {
        int inputs = scenario.Inputs.Count;
        if (inputs == 0)
            return null;
        var sequence = new SobolSequence(seed);
        List<double[]> reached = [], missed = [];
        for (int draw = 0; draw < DrawCount; draw++)
        {
            double[] point = [.. Enumerable.Range(0, inputs).Select(i => sequence.At(draw, i))];
            if (scenario.At([.. point.Select(s => (double?)s)]).Experiment is { } experiment)
                (reaches(experiment) ? reached : missed).Add(point);
        }
        return new PlanChances(reached.Count + missed.Count, reached.Count, Deciding(scenario.Inputs, reached, missed));
    }

    /// <summary>The 5th and 95th percentile of the lowest ceiling over 64 draws; null when no input is uncertain or nothing limits the
    /// rate.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="highestOf">The lowest ceiling of a draw.</param>
    /// <param name="error">The error of the model, which is drawn too; null if it is unknown.</param>
    /// <param name="seed">Seed of the draws.</param>
    public static (double Low, double High)? Spread(
        IScenarioDraws scenario, Func<ExperimentDefinition, double> highestOf, ErrorFactors? error, ulong seed) =>
        Spread(scenario.Inputs.Count == 0 ? [] : Rates(scenario, highestOf, error, seed));

    /// <summary>The 5th and 95th percentile of rates; null if there are none, or one is infinite.</summary>
    public static (double Low, double High)? Spread(IReadOnlyList<double> rates) =>
        rates.Count > 0 && rates.All(double.IsFinite) ? (rates.Quantile(0.05), rates.Quantile(0.95)) : null;

    /// <summary>A rate times the error of the model, for each valid one of 64 draws.</summary>
    internal static double[] Rates(IScenarioDraws scenario, Func<ExperimentDefinition, double> rateOf, ErrorFactors? error, ulong seed)
    {
        var sequence = new SobolSequence(seed);
        return
        [
            .. from draw in ParallelEnumerable.Range(0, RateDraws).AsOrdered()
               let drawn = scenario.At([.. scenario.Inputs.Select((_, i) => (double?)sequence.At(draw, i))]).Experiment
               where drawn is not null
               select rateOf(drawn) * (error?.OfDraw(draw) ?? 1),
        ];
    }

    private static UncertainInput? Deciding(IReadOnlyList<UncertainInput> inputs, List<double[]> reached, List<double[]> missed)
    {
        if (Math.Min(reached.Count, missed.Count) < GroupSizeMin)
            return null;
        (double difference, int input) = Enumerable.Range(0, inputs.Count)
            .Select(i => (Math.Abs(reached.Average(p => p[i]) - missed.Average(p => p[i])), i)).Max();
        return difference >= QuantileDistanceMin ? inputs[input] : null;
    }
}
