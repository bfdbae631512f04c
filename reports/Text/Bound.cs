using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Text;

/// <summary>Formats quantiles that may be lower bounds.</summary>
internal static class Bound
{
    /// <summary>"96 ms", or "at least 16.2 s".</summary>
    public static string Milliseconds(double? value, bool isAtLeast) => isAtLeast ? $"at least {NumberFormat.Milliseconds(value)}"
        : NumberFormat.Milliseconds(value);

    /// <summary>The short form for tables: "≥ 16.2 s".</summary>
    public static string Marked(string value, bool isAtLeast) => isAtLeast ? $"≥ {value}" : value;

    /// <summary>A percentile of a distribution, by its name.</summary>
    public static string Of(Distribution distribution, string name) =>
        Milliseconds(distribution.Of(name), distribution.IsAtLeast(Distribution.PercentileOf(name)!.Value));

    /// <summary>The same in the short form for tables.</summary>
    public static string Cell(Distribution distribution, string name) =>
        Marked(NumberFormat.Milliseconds(distribution.Of(name)), distribution.AtLeast.Contains(name));

    /// <summary>"2,441 of 2,871 were not final when the run ended"; empty when all were final.</summary>
    public static string NotFinal(Distribution finality) => finality.Unfinished == 0 ? ""
        : $"{NumberFormat.Count(finality.Unfinished)} of {NumberFormat.Count(finality.Count + finality.Unfinished)} "
            + $"{(finality.Unfinished == 1 ? "was" : "were")} not final when the run ended";
}
