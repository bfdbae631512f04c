namespace Aurigraph.Capacity.Draws;

/// <summary>The share of a result's variance that each input explains. The first-order index counts the input alone, the total effect also
/// its interactions with other inputs. A total effect of 0 means that fixing the input changes nothing.</summary>
/// <param name="First">First-order indices, in the order of inputs.</param>
/// <param name="Total">Total-effect indices, in the order of inputs.</param>
/// <param name="Rows">Number of rows used. Each row takes two evaluations plus one per input.</param>
/// <remarks>First order by Saltelli et al. (2010), table 2 (b); total effect by Jansen (1999), (f) of the same table, over points of a
/// Sobol sequence. Rows with an evaluation that is not a number are ignored.</remarks>
public sealed record SensitivityIndices(IReadOnlyList<double> First, IReadOnlyList<double> Total, int Rows)
{
    private const int RowsMin = 128;

    /// <summary>Default limit of rows.</summary>
    public const int RowsMax = 2048;

    /// <summary>An index is stable if it changes by at most this much when the rows double.</summary>
    private const double Precision = 0.02;

    /// <summary>How many times in a row all indices must be stable. After only one time, one in six estimates for the Ishigami function was
    /// off by more than 0.03.</summary>
    private const int StableRoundsMin = 2;

    /// <summary>Estimates the indices of a function on the unit cube.</summary>
    /// <param name="function">The function; NaN where it has no value.</param>
    /// <param name="inputs">Number of inputs.</param>
    /// <param name="rows">Number of rows, preferably a power of two.</param>
    /// <param name="seed">Scrambles the points.</param>
    public static SensitivityIndices Of(Func<double[], double> function, int inputs, int rows, ulong seed) =>
        new IndexRows(function, inputs, seed).Of(rows);

    /// <summary>Estimates the indices with twice as many rows each time, from 128 on, until all are stable twice in a row.</summary>
    /// <param name="function">The function; NaN where it has no value.</param>
    /// <param name="inputs">Number of inputs.</param>
    /// <param name="seed">Scrambles the points.</param>
    /// <param name="most">Largest number of rows.</param>
    public static SensitivityIndices Settled(Func<double[], double> function, int inputs, ulong seed, int most = RowsMax)
    {
        var rows = new IndexRows(function, inputs, seed);
        SensitivityIndices now = rows.Of(RowsMin);
        for (int still = 0; still < StableRoundsMin && now.Rows < most;)
        {
            SensitivityIndices next = rows.Of(now.Rows * 2);
            still = next.Moved(now) <= Precision ? still + 1 : 0;
            now = next;
        }
        return now;
    }

    private double Moved(SensitivityIndices before) =>
        First.Zip(before.First).Concat(Total.Zip(before.Total)).Select(p => Math.Abs(p.First - p.Second)).DefaultIfEmpty(0).Max();
}
