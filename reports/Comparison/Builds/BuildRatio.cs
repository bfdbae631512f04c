using MathNet.Numerics.Distributions;

namespace Aurigraph.Reports.Comparison.Builds;

/// <summary>A figure of this build divided by the same figure of another build, at equal speed of the machine.</summary>
/// <remarks>This is an analysis of covariance on logarithms. How strongly a figure follows the speed is estimated from the runs of each
/// build, because it differs: CPU time follows it, memory hardly does, and throughput does only if the cores limit it. The interval
/// includes the error of that estimate.</remarks>
/// <param name="Other">The geometric mean of the other build's figure, converted to the mean speed of all runs.</param>
/// <param name="Estimate">The ratio; above 0.</param>
/// <param name="Low">The lower end of its 95 % interval.</param>
/// <param name="High">The upper end.</param>
public sealed record BuildRatio(double Other, double Estimate, double Low, double High)
{
    /// <summary>An expected exponent counts as one more run, whose speed deviates by this much. Guess: runs scatter by 4 %, and the
    /// exponent is within 0.2 of what is expected.</summary>
    private const double ExpectedWeight = 0.04 / 0.2;

    /// <summary>A comparison shows so many figures, and each is a chance for a false alarm (Bonferroni's correction).</summary>
    private const int Figures = 4;

    /// <summary>Whether equal builds would differ so much in this direction at most once in twenty comparisons.</summary>
    public bool HasDirection { get; init; }

    /// <summary>The figure of this build, at the same speed as <see cref="Other"/>.</summary>
    public double Own => Other * Estimate;

    /// <summary>Whether equal builds would differ so much in any of four figures at most once in twenty comparisons. That asks for more
    /// than an interval that excludes 1.</summary>
    public bool IsClear { get; init; }

    /// <summary>Compares the runs of two builds, at least two of each. All figures and speeds must be above 0.</summary>
    /// <param name="own">The runs of this build.</param>
    /// <param name="other">The runs of the other build.</param>
    /// <param name="exponent">The power of the speed that the figure is expected to follow; null if nothing is known. A few runs at
    /// similar speeds say little about it, and that doubt would widen the interval.</param>
    public static BuildRatio Of(
        IReadOnlyList<(double Figure, double Speed)> own, IReadOnlyList<(double Figure, double Speed)> other, double? exponent = null)
    {
        (Sample mine, Sample theirs) = (new(own), new(other));
        (double, double)[] expected = exponent is { } power ? [(power * ExpectedWeight, ExpectedWeight)] : [];
        (double Figure, double Speed)[] deviations = [.. mine.Deviations, .. theirs.Deviations, .. expected];
        double speedSquares = deviations.Sum(run => run.Speed * run.Speed);
        bool speedVaries = speedSquares > 1e-12;
        double slope = speedVaries ? deviations.Sum(run => run.Speed * run.Figure) / speedSquares : 0;
        int freedom = deviations.Length - (speedVaries ? 3 : 2);
        double variance = deviations.Sum(run => Math.Pow(run.Figure - (slope * run.Speed), 2)) / freedom;

        double speedGap = mine.Speed - theirs.Speed;
        double difference = mine.Figure - theirs.Figure - (slope * speedGap);
        double weight = (1.0 / own.Count) + (1.0 / other.Count) + (speedVaries ? speedGap * speedGap / speedSquares : 0);
        double error = Math.Sqrt(variance * weight);
        double margin = StudentT.InvCDF(0, 1, freedom, 0.975) * error;
        return new BuildRatio(Math.Exp(theirs.Figure + (slope * speedGap / 2)),
            Math.Exp(difference), Math.Exp(difference - margin), Math.Min(double.MaxValue, Math.Exp(difference + margin)))
        {
            HasDirection = Math.Abs(difference) > StudentT.InvCDF(0, 1, freedom, 0.95) * error,
            IsClear = Math.Abs(difference) > StudentT.InvCDF(0, 1, freedom, 1 - (0.025 / Figures)) * error,
        };
    }

    /// <summary>The logarithms of one build's runs: their means, and how far each run is from them.</summary>
    private sealed class Sample(IReadOnlyList<(double Figure, double Speed)> runs)
    {
        public double Figure { get; } = runs.Average(run => Math.Log(run.Figure));

        public double Speed { get; } = runs.Average(run => Math.Log(run.Speed));

        public IEnumerable<(double Figure, double Speed)> Deviations =>
            runs.Select(run => (Math.Log(run.Figure) - Figure, Math.Log(run.Speed) - Speed));
    }
}
