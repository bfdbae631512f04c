using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>Writes predicted loads with no more digits than a prediction has.</summary>
internal static class LoadWords
{
    /// <summary>Two significant digits: "7,400".</summary>
    public static string About(double tps) => NumberFormat.Count(Rounded(tps));

    /// <summary>The number that <see cref="About"/> writes.</summary>
    public static double Rounded(double tps) => Math.Round(tps / Step(tps)) * Step(tps);

    /// <summary>Two significant digits, rounded up: "at most 7,500".</summary>
    public static string AtMost(double tps) => $"at most {NumberFormat.Count(Math.Ceiling((tps / Step(tps)) - 1e-9) * Step(tps))}";

    /// <summary>"2,600 to 21,000".</summary>
    public static string Range(double low, double high) => NumberFormat.Range(About(low), About(high));

    /// <summary>"a, b and c".</summary>
    public static string List(IReadOnlyList<string> items, string joint = "and") =>
        items.Count < 2 ? string.Concat(items) : $"{string.Join(", ", items.SkipLast(1))} {joint} {items[^1]}";

    private static double Step(double tps) =>
        tps >= 1 && double.IsFinite(tps) ? Math.Pow(10, Math.Max(0, Math.Floor(Math.Log10(tps)) - 1)) : 1;
}
