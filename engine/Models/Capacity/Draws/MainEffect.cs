namespace Aurigraph.Capacity.Draws;

/// <summary>Separates the effect of an input alone from its interactions. When only this input moves from a to b, the result changes by
/// g(b) - g(a), where g is its main effect, plus a part that depends on the other inputs. A least-squares fit of g leaves that part.
/// g is a polynomial plus steps at each sixth of the range, because choices among two or three values jump there.</summary>
internal static class MainEffect
{
    private const int Slices = 6;
    private const int DegreeMax = 10;
    private const int MovesPerDegree = 24;

    /// <summary>A term counts as a sum of the terms before it if they leave less than this of its squares.</summary>
    private const double Dependent = 1e-9;

    /// <summary>The mean square of the changes that the main effect does not explain; of all of them if they are too few for a
    /// fit.</summary>
    /// <param name="moves">Quantiles of the input before and after, with the change of the result; at least one.</param>
    public static double Unexplained(IReadOnlyList<(double From, double To, double Change)> moves)
    {
        double[] rest = [.. moves.Select(m => m.Change)];
        List<double[]> fitted = [];
        foreach (Func<double, double> term in Terms(Math.Min(DegreeMax, moves.Count / MovesPerDegree)))
        {
            // Gram and Schmidt: each term explains only what those before it do not.
            double[] column = [.. moves.Select(m => term(m.To) - term(m.From))];
            foreach (double[] before in fitted)
                Remove(before, column);
            if (Dot(column, column) < Dependent)
                continue;
            Remove(column, rest);
            fitted.Add(column);
        }
        return Dot(rest, rest) / (rest.Length - fitted.Count);
    }

    /// <summary>Chebyshev's polynomials up to a degree, and the steps; nothing for the degree 0.</summary>
    private static IEnumerable<Func<double, double>> Terms(int degree) => degree == 0 ? [] :
    [
        .. Enumerable.Range(1, degree).Select<int, Func<double, double>>(k => share => Math.Cos(k * Math.Acos((2 * share) - 1))),
        .. Enumerable.Range(1, Slices - 1).Select<int, Func<double, double>>(k => share => share * Slices < k ? 0 : 1),
    ];

    private static void Remove(double[] direction, double[] from)
    {
        double along = Dot(direction, from) / Dot(direction, direction);
        for (int i = 0; i < from.Length; i++)
            from[i] -= along * direction[i];
    }

    private static double Dot(double[] one, double[] other)
    {
        double sum = 0;
        for (int i = 0; i < one.Length; i++)
            sum += one[i] * other[i];
        return sum;
    }
}
