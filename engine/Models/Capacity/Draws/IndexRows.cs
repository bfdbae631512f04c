namespace Aurigraph.Capacity.Draws;

/// <summary>Evaluates a function for <see cref="SensitivityIndices"/>. A row consists of two points, and the first point with each
/// coordinate replaced by that of the second. Existing rows are kept when more are requested.</summary>
/// <param name="function">The function on the unit cube; NaN where it has no value.</param>
/// <param name="inputs">Number of inputs.</param>
/// <param name="seed">Scrambles the points.</param>
internal sealed class IndexRows(Func<double[], double> function, int inputs, ulong seed)
{
    private readonly SobolSequence _sequence = new(seed);
    private readonly List<Row> _rows = [];

    /// <summary>The indices over the given number of rows.</summary>
    public SensitivityIndices Of(int rows)
    {
        while (_rows.Count < rows)
            _rows.Add(Evaluated(_rows.Count));
        Row[] taken = [.. _rows.Take(rows)];
        double[] known = [.. taken.SelectMany(r => new[] { r.A, r.B }).Where(double.IsFinite)];
        double mean = known.Length == 0 ? 0 : known.Average();
        double variance = known.Length < 2 ? 0 : known.Sum(v => (v - mean) * (v - mean)) / (known.Length - 1);
        double[] first = new double[inputs], total = new double[inputs];
        for (int i = 0; i < inputs && variance > 0; i++)
        {
            Row[] valid = [.. taken.Where(r => double.IsFinite(r.A) && double.IsFinite(r.B) && double.IsFinite(r.Mixed[i]))];
            if (valid.Length == 0)
                continue;
            first[i] = valid.Average(r => (r.B - mean) * (r.Mixed[i] - r.A)) / variance;
            total[i] = valid.Average(r => (r.A - r.Mixed[i]) * (r.A - r.Mixed[i])) / 2 / variance;
        }
        return new SensitivityIndices(first, total, rows);
    }

    private Row Evaluated(int row)
    {
        double[] a = [.. Enumerable.Range(0, inputs).Select(i => _sequence.At(row, i))];
        double[] b = [.. Enumerable.Range(0, inputs).Select(i => _sequence.At(row, inputs + i))];
        return new Row(function(a), function(b),
            [.. Enumerable.Range(0, inputs).Select(i => function([.. a.Select((share, k) => k == i ? b[k] : share)]))]);
    }

    /// <summary>One row.</summary>
    /// <param name="A">Value at the first point.</param>
    /// <param name="B">Value at the second point.</param>
    /// <param name="Mixed">For each input, the value at the first point with this coordinate of the second.</param>
    private sealed record Row(double A, double B, double[] Mixed);
}
