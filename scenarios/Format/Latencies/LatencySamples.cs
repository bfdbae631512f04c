using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Latencies;

/// <summary>Samples of one latency, from a column of a table or from a histogram.</summary>
/// <param name="Samples">The one-way latencies, shortest first.</param>
/// <param name="Reading">What was read.</param>
internal sealed record LatencySamples(IReadOnlyList<Duration> Samples, TableReading Reading)
{
    /// <summary>Reads a table.</summary>
    /// <param name="text">The text of the file.</param>
    /// <param name="stated">What the scenario states about it.</param>
    /// <param name="form">Whether it is a histogram, and of which form; null to find it out.</param>
    /// <param name="counts">Name of the column with the counts of a histogram; null to find it.</param>
    /// <exception cref="TableException">A cell is no latency, or there are no samples or too many.</exception>
    public static LatencySamples Read(string text, LatencySource stated, HistogramForm? form = null, string? counts = null)
    {
        if (text.Contains("icmp_seq=", StringComparison.Ordinal))
            throw new TableException(new TableError(1, 1,
                "the file is the output of ping; keep the numbers after `time=`, one per line, below the header `rtt_ms`"));
        var table = Table.Read(text, mayBeOneColumn: true, stated.Source.DecimalMark);
        TableError none = table.Start.Error("there is no sample; write one latency in milliseconds per line");
        if (table.Rows.Count == 0)
            throw new TableException(none);
        if (table.IndexOf("hop") >= 0 && table.Column(table.IndexOf("hop")).DistinctBy(cell => cell.Text).Count() > 1)
            throw new TableException(table.Start.Error("the file has a row for each hop of a route; keep those of the last hop"));
        var columns = SampleColumns.Find(table, stated.Source, form, counts);
        if (columns.Counts is not null)
            return new LatencyHistogram(table, stated, columns).Read(form);
        if (table.Rows.Count > LatencyKeys.MaxSamples)
            throw new TableException(table.Rows[LatencyKeys.MaxSamples][0].Error(
                $"the file has {table.Rows.Count} samples; at most {LatencyKeys.MaxSamples} are allowed: keep every n-th"));
        int column = columns.Latency;
        var scale = new LatencyScale(table, stated, column, table.Column(column));
        int unit = table.Width == 1 ? -1 : table.IndexOf("unit");
        Duration[] samples =
            [.. table.Rows.Where(row => !row[column].IsMissing).Select(row => scale.Read(row[column], row[unit].Text)).OfType<Duration>()];
        TableReading reading = scale.Finish(table, table.NameOf(column), []);
        if (samples.Length == 0)
            throw new TableException(none);
        stated.Source.Warnings.When(samples.Length < table.Rows.Count, "network.samples-missing",
            $"{stated.Source.Name} has no latency in {Counted.Of(table.Rows.Count - samples.Length, "row")}, which the samples leave out. "
            + "If they are lost packets, state them as `loss`.");
        return new LatencySamples([.. samples.OrderBy(sample => sample.Nanoseconds)], reading);
    }
}
