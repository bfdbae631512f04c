using Aurigraph.Scenarios.Costs;

namespace Aurigraph.Scenarios.Tests;

/// <summary>Values of the reference table, which change with each calibration.</summary>
internal static class ReferenceCost
{
    public static double Of(string key) => CostTableFile.Reference.Costs.Single(c => c.Key == key).Value;

    public static string Time(string key) => FormattableString.Invariant($"{Of(key):0.######}ns");

    public static string Bandwidth(string key) => FormattableString.Invariant($"{Of(key) / 1e6:0.######}MB/s");
}
