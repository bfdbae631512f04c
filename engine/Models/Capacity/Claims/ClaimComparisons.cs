namespace Aurigraph.Capacity.Claims;

/// <summary>The operators of comparisons and their evaluation.</summary>
public static class ClaimComparisons
{
    /// <summary>The operator of each comparison, as in claims files.</summary>
    public static IReadOnlyList<(string Sign, ClaimComparison Comparison)> All { get; } =
        [(">=", ClaimComparison.AtLeast), (">", ClaimComparison.Above), ("<=", ClaimComparison.AtMost), ("<", ClaimComparison.Below),
         ("==", ClaimComparison.Equal)];

    /// <summary>The operator of a comparison.</summary>
    public static string Sign(this ClaimComparison comparison) => All.First(c => c.Comparison == comparison).Sign;

    /// <summary>Whether a figure compares with the claimed one as required.</summary>
    /// <param name="comparison">The required comparison.</param>
    /// <param name="figure">The figure.</param>
    /// <param name="claimed">The claimed figure.</param>
    /// <param name="tolerance">Largest difference of figures that count as equal; at least 0.</param>
    public static bool Holds(this ClaimComparison comparison, double figure, double claimed, double tolerance = 0) => comparison switch
    {
        ClaimComparison.AtLeast => figure >= claimed,
        ClaimComparison.Above => figure > claimed,
        ClaimComparison.AtMost => figure <= claimed,
        ClaimComparison.Below => figure < claimed,
        _ => Math.Abs(figure - claimed) <= tolerance,
    };
}
