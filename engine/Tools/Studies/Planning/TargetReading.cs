using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Studies.Planning;

/// <summary>Reads a target: a rate and conditions that must hold at it, separated by commas. Pure.</summary>
public static class TargetReading
{
    private const string Expected = "a rate and conditions that must hold at it were expected, for example --target \"1M/s, " +
        "finality.p95 < 200ms\"";
    private static readonly string[] RateMetrics = ["committedTps", "throughput.committedTps"];

    /// <summary>Reads a target; null on errors.</summary>
    /// <param name="text">Text from the command line.</param>
    /// <param name="errors">All errors.</param>
    public static PlanTarget? Read(string text, out IReadOnlyList<string> errors)
    {
        List<string> wrong = [];
        List<Threshold> conditions = [];
        List<double> rates = [];
        foreach (string part in text.Split(',').Select(p => p.Trim()))
        {
            if (part.Length == 0)
                wrong.Add($"an empty part was given; {Expected}");
            else if (part.IndexOfAny(['<', '>', '=']) < 0)
                ReadRate(part, rates, wrong);
            else if (ThresholdReader.Read(part, out Threshold? condition) is { } error)
                wrong.Add(error);
            else if (RateMetrics.Contains(condition!.Metric) && condition.Comparison is (">=" or ">" or "=="))
                rates.Add(condition!.Limit);
            else
                conditions.Add(condition!);
        }
        wrong.AddRange(ServiceLevelReader.ErrorsIn(conditions));
        if (rates.Count != 1 && wrong.Count == 0)
            wrong.Add(rates.Count == 0 ? $"no rate was given; {Expected}" : $"{rates.Count} rates were given; one was expected");
        if (rates.Any(r => r <= 0))
            wrong.Add($"a rate of 0 needs no plan; {Expected}");
        errors = wrong;
        return wrong.Count == 0 ? new PlanTarget(rates[0], conditions) : null;
    }

    /// <summary>The text of the target that a scenario states: its highest load, and its limits on finality.</summary>
    public static string StatedIn(ExperimentDefinition scenario) => string.Join(", ", scenario.Thresholds
        .Where(threshold => threshold.LimitedFinality is not null).Select(threshold => threshold.Expression)
        .Prepend(FormattableString.Invariant($"{TracePeak.Rate(scenario.Workload):0.####}/s")));

    private static void ReadRate(string part, List<double> rates, List<string> wrong)
    {
        if (ThresholdReader.Read($"committedTps >= {ThresholdReader.RespelledRate(part)}", out Threshold? rate) is not { } error)
            rates.Add(rate!.Limit);
        else
            wrong.Add(part.Contains(' ', StringComparison.Ordinal)
                ? $"`{part}` is neither a rate nor a condition; {Expected}" : $"{error}; {Expected}");
    }
}
