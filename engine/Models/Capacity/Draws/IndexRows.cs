namespace Aurigraph.Capacity.Draws;

/// <summary>Evaluates a function for <see cref="SensitivityIndices"/>. A row consists of two points, and the first point with each
/// coordinate replaced by that of the second. Existing rows are kept when more are requested.</summary>
/// <param name="function">The function on the unit cube; NaN where it has no value. Beside the point, it gets its value at a point that
/// differs in one coordinate, or NaN.</param>
/// <param name="inputs">Number of inputs.</param>
/// <param name="seed">Scrambles the points.</param>
internal sealed class IndexRows(Func<double[], double, double> function, int inputs, ulong seed)
{
    private readonly SobolSequence _sequence = new(seed);
    private readonly List<Row> _rows = [];
    private readonly bool[] _isDone = new bool[inputs];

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
            (double From, double To, double Change)[] moves =
                [.. taken.Where(r => double.IsFinite(r.A) && double.IsFinite(r.B) && double.IsFinite(r.Mixed[i]))
                    .Select(r => (r.From[i], r.To[i], r.Mixed[i] - r.A))];
            if (moves.Length == 0)
                continue;
            total[i] = moves.Average(m => m.Change * m.Change) / 2 / variance;
            first[i] = Math.Max(0, total[i] - (MainEffect.Unexplained(moves) / 2 / variance));
        }
        return new SensitivityIndices(first, total);
    }

    /// <summary>Leaves inputs out of further rows if their total effect over some rows is below a limit. Their indices then rest on the
    /// rows that they have.</summary>
    public void DropFaint(int rows, double totalMin)
    {
        IReadOnlyList<double> total = Of(rows).Total;
        for (int i = 0; i < inputs; i++)
            _isDone[i] |= total[i] < totalMin;
    }

    private Row Evaluated(int row)
    {
        double[] a = [.. Enumerable.Range(0, inputs).Select(i => _sequence.At(row, i))];
        double[] b = [.. Enumerable.Range(0, inputs).Select(i => _sequence.At(row, inputs + i))];
        double atA = function(a, double.NaN);
        double[] mixed =
            [.. Enumerable.Range(0, inputs).Select(i => _isDone[i] ? double.NaN : function([.. a[..i], b[i], .. a[(i + 1)..]], atA))];
        return new Row(a, b, atA, function(b, double.NaN), mixed);
    }

    /// <summary>One row.</summary>
    /// <param name="From">The first point.</param>
    /// <param name="To">The second point.</param>
    /// <param name="A">Value at the first point.</param>
    /// <param name="B">Value at the second point.</param>
    /// <param name="Mixed">For each input, the value at the first point with this coordinate of the second; NaN if it was left
    /// out.</param>
    private sealed record Row(double[] From, double[] To, double A, double B, double[] Mixed);
}
