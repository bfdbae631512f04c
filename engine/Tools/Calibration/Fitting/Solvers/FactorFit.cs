namespace Aurigraph.Calibration.Fitting.Solvers;

/// <summary>A cost that is known only by its order of magnitude.</summary>
/// <param name="Key">Its name.</param>
/// <param name="Value">The guess; above 0.</param>
/// <param name="Factor">With 90 %, the cost is within this factor of the guess; above 1.</param>
public sealed record GuessedCost(string Key, double Value, double Factor);

/// <summary>A cost with its 90 % interval, which is above 0.</summary>
/// <param name="Key">Its name.</param>
/// <param name="Value">The most likely value.</param>
/// <param name="Low">The low end.</param>
/// <param name="High">The high end.</param>
/// <param name="MixedWith">The costs that the measurements cannot tell from it.</param>
public sealed record BoundedCost(string Key, double Value, double Low, double High, IReadOnlyList<string> MixedWith);

/// <summary>Fits costs to measurements that may say little about most of them. It solves <see cref="NonNegativeFit"/> for the logarithms,
/// by the method of Gauss and Newton. So no cost drops to 0, and a small change of the data moves each cost little.</summary>
public static class FactorFit
{
    private const int Steps = 40;
    private const double Ninety = 1.645;

    /// <summary>Guesses are mostly closer than their factor, and sometimes not. So values allow them this share of their logarithmic
    /// width, which keeps noise from moving a cost far, and intervals allow them all of it.</summary>
    private const double Leaning = 0.5;

    /// <summary>Solves for the costs that some observation pays.</summary>
    /// <param name="guesses">The guesses.</param>
    /// <param name="observations">The measurements.</param>
    /// <param name="sharesSpeed">Whether one unknown factor, such as the speed of a machine, applies to all guesses.</param>
    /// <exception cref="ArgumentException">An error of a measurement is not above 0.</exception>
    public static IReadOnlyList<BoundedCost> Solve(IEnumerable<GuessedCost> guesses, IReadOnlyList<Observation> observations,
        bool sharesSpeed)
    {
        GuessedCost[] paid = [.. guesses.Where(g => observations.Any(o => o.Counts.GetValueOrDefault(g.Key) > 0))];
        if (paid.Length == 0)
            return [];
        double speed = sharesSpeed ? Math.Exp(observations.Where(o => o.Measured > 0)
            .Select(o => Math.Log(o.Measured / paid.Sum(g => g.Value * o.Counts.GetValueOrDefault(g.Key))))
            .Where(double.IsFinite).DefaultIfEmpty(0).Average()) : 1;
        double[] values = [.. paid.Select(g => g.Value * speed)];
        FitResult fit = Step(Leaning);
        for (int step = 0; step < Steps; step++)
        {
            // Half steps, because the linear form holds only near the values that it was taken at.
            values = [.. values.Zip(fit.Costs, (now, next) => now * Math.Exp(Math.Clamp((next.Value / now) - 1, -1, 1) / 2))];
            fit = Step(Leaning);
        }
        double[] residuals = [.. fit.Residuals];
        fit = Step(1);
        // Guesses carry much of the fit, so about half of the observations are left to show its errors.
        double scatter = Math.Max(1, Math.Sqrt(2 * observations.Zip(residuals, (o, r) => Math.Pow(r / o.Error, 2)).Average()));
        return [.. paid.Select((guess, i) =>
        {
            double factor = Math.Min(guess.Factor, Math.Exp(fit.Costs[i].HalfWidth / fit.Scatter * scatter / values[i]));
            // No cost is larger than a whole measurement that pays it.
            double most =
                observations.Min(o => (Math.Max(0, o.Measured) + (Ninety * scatter * o.Error)) / o.Counts.GetValueOrDefault(guess.Key));
            return new BoundedCost(guess.Key, values[i], values[i] / factor, Math.Max(values[i], Math.Min(most, values[i] * factor)),
                fit.Costs[i].MixedWith);
        })];

        FitResult Step(double width) => NonNegativeFit.Solve([.. paid.Select((guess, i) => new UnknownCost(
            guess.Key, values[i] * (1 + Math.Log(guess.Value * speed / values[i])), width * values[i] * Math.Log(guess.Factor) / Ninety))],
                observations);
    }
}
