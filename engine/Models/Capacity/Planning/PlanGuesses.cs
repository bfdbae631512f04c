using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds the uncertain inputs that affect the gain of a plan. Each one is moved to both ends of its range, with and without the
/// plan.</summary>
public static class PlanGuesses
{
    /// <summary>An input is listed if it changes the gain by more than this share of the gain with the inputs as stated.</summary>
    public const double GainShareMin = 0.1;

    /// <summary>Quantile of the high end of a range; quantiles are below 1.</summary>
    private const double HighEnd = 1 - 1e-9;

    /// <summary>Used for scenarios without any limit.</summary>
    private const double TpsMax = 1e12;

    /// <summary>Returns the inputs, largest effect first.</summary>
    /// <param name="now">The present scenario.</param>
    /// <param name="planned">The scenario with the changes of the plan. An input that the plan sets is no longer an uncertain
    /// input.</param>
    public static IReadOnlyList<PlanGuess> Of(IScenarioDraws now, IScenarioDraws planned)
    {
        (Side before, Side after) = (Side.Of(now), Side.Of(planned));
        double stated = (after.Stated - before.Stated) ?? 0;
        List<PlanGuess> guesses = [];
        foreach (UncertainInput input in now.Inputs)
        {
            List<PlanGain> gains = [.. Values(input).Select(v => Gain(before, after, input.Path, v)).OfType<PlanGain>()];
            if (gains.Count < 2 || gains.Max(g => g.Gain) - gains.Min(g => g.Gain) <= GainShareMin * Math.Abs(stated))
                continue;
            if (input.Among.Count > 0)
                gains = [.. gains.OrderBy(g => g.Gain)];
            guesses.Add(new PlanGuess(input, gains[0], gains[^1]));
        }
        return [.. guesses.OrderByDescending(g => Math.Abs(g.One.Gain - g.Other.Gain)).ThenBy(g => g.Input.Path, StringComparer.Ordinal)];
    }

    /// <summary>The values to try, with their quantiles.</summary>
    private static IEnumerable<(string Text, double Share)> Values(UncertainInput input) => input.Among.Count > 0
        ? input.Among.Select((text, i) => (text, (i + 0.5) / input.Among.Count))
        : [(input.Low!, 0), (input.High!, HighEnd)];

    /// <summary>Returns null when the value is not valid together with the other inputs.</summary>
    private static PlanGain? Gain(Side now, Side planned, string path, (string Text, double Share) value) =>
        now.Tps(path, value.Share) is { } before && planned.Tps(path, value.Share) is { } after
            ? new PlanGain(value.Text, before, after) : null;

    /// <summary>A scenario with its lowest ceiling as stated, which most inputs do not move.</summary>
    private sealed record Side(IScenarioDraws Scenario, double? Stated)
    {
        public static Side Of(IScenarioDraws scenario) => new(scenario, new Side(scenario, null).Tps("", null));

        public double? Tps(string path, double? share) =>
            Scenario.At([.. Scenario.Inputs.Select(i => i.Path == path ? share : null)]).Experiment is { } experiment
                ? Math.Min(LowestCeiling.Near(experiment, Stated ?? double.NaN).Tps, TpsMax) : null;
    }
}
