namespace Aurigraph.Reports.Comparison.Builds;

/// <summary>A figure in the runs of two builds.</summary>
/// <param name="Metric">Its metric.</param>
/// <param name="Name">What reports call it.</param>
/// <param name="Ratio">Null if a run lacks the figure, or measured 0.</param>
public sealed record BuildFigure(string Metric, string Name, BuildRatio? Ratio)
{
    /// <summary>Smaller differences do not count, however clear they are. With several figures, chance would often produce one.</summary>
    private const double Negligible = 0.03;

    /// <summary>Whether the builds clearly differ in it, by 3 % or more.</summary>
    public bool Differs => Ratio is { IsClear: true } ratio && Math.Abs(ratio.Estimate - 1) >= Negligible;

    /// <summary>Whether its interval rules out a difference of 3 %.</summary>
    public bool IsSame => Ratio is { Low: > 1 - Negligible, High: < 1 + Negligible };

    /// <summary>What the runs show of this build: "higher", "lower", "same" or "cannot tell".</summary>
    public string Finding => this switch
    {
        { Differs: true, Ratio.Estimate: > 1 } => "higher",
        { Differs: true } => "lower",
        { IsSame: true } => "same",
        _ => "cannot tell",
    };
}
