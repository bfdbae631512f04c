using System.Globalization;
using Aurigraph.Measurement.Learning;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Learning;

/// <summary>The load of a running network, as a file for <c>workload.arrival.trace</c>. It lasts from the first steady step to the last.
/// What became final in an unsteady step is not what clients offered, so a straight line bridges such steps.</summary>
public sealed class ObservedLoad
{
    /// <summary>The header of each such file, so that no other file is replaced.</summary>
    public const string Mark = "time,observed_tps,bridged";

    // With three decimals, the point of a number could also set off thousands.
    private const int Decimals = 2;

    private readonly List<(DateTimeOffset Start, double Tps, bool IsBridged)> _rows = [];
    private readonly double _slowdown;

    /// <summary>Takes the load from the steps of a network.</summary>
    /// <param name="path">The file, as the user named it.</param>
    /// <param name="learned">The network.</param>
    /// <param name="slowdown">The factor by which it was a scale model, at least 1. Scenarios state loads at full speed.</param>
    public ObservedLoad(string path, LearnedNetwork learned, double slowdown)
    {
        ArgumentNullException.ThrowIfNull(learned);
        (Path, _slowdown) = (path, slowdown);
        TimeSpan length = LearnedWords.StepOf(learned);
        (int Index, double Tps)? before = null;
        foreach ((int index, CheckedStep step) in learned.Steps.Index())
        {
            if (!step.IsSteady || step.Measured.Tps * slowdown is not { } tps)
                continue;
            (int last, double from) = before ?? (index, tps);
            for (int i = last + 1; i < index; i++)
                _rows.Add((learned.Steps[i].End - length, double.Lerp(from, tps, (double)(i - last) / (index - last)), true));
            _rows.Add((step.End - length, tps, false));
            before = (index, tps);
        }
    }

    /// <summary>The file, as the user named it.</summary>
    public string Path { get; }

    /// <summary>The number of steps that were bridged.</summary>
    public int Bridged => _rows.Count(row => row.IsBridged);

    /// <summary>What the file holds, without a full stop.</summary>
    public string Summary => $"{Counted.Of(_rows.Count, "step")} with a mean of "
        + $"{NumberFormat.Short(_rows.Select(row => row.Tps).DefaultIfEmpty().Average())} TPS{(_slowdown == 1 ? "" : " at full speed")}"
        + (Bridged == 0 ? "" : $"; a straight line bridges {NumberFormat.Count(Bridged)} with a gap, a restart or an election");

    /// <summary>The file as text. A line has the time at which its step began; for a scale model, in seconds at full speed.</summary>
    public string Text() =>
        Csv.Text(Mark.Split(','), _rows.Select(row => new object?[] { Time(row.Start), row.Tps, row.IsBridged }), Decimals);

    private object Time(DateTimeOffset start) => _slowdown == 1
        ? start.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.FFF'Z'", CultureInfo.InvariantCulture)
        : (start - _rows[0].Start).TotalSeconds / _slowdown;
}
