using System.Globalization;
using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Latencies;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Scenarios.Traces;
using Aurigraph.Scenarios.Validation;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Tables;

/// <summary>Any table that is saved in any supported form reads back the same, without a warning.</summary>
[Trait("Category", "property")]
public class TableFormTests
{
    private static readonly string[] Cities = ["Oslo", "S\u00e3o Paulo", "Lima", "Z\u00fcrich"];

    [Fact]
    public void Traces() => ForEachForm((form, source) =>
    {
        var start = new DateTime(2031, form.Pick(1, 2, 12), form.Pick(2, 13, 28), 23, 59, form.Pick(0, 57), DateTimeKind.Utc);
        string format =
            form.Pick("o", "s", "u", "r", "dd.MM.yyyy HH:mm:ss", "dd/MM/yyyy HH:mm:ss", "M/d/yyyy h:mm:ss tt", "yyyy/MM/dd HH:mm:ss",
            "d MMM yyyy HH:mm:ss", "MMM d, yyyy @ HH:mm:ss.fff", "dd/MMM/yyyy:HH:mm:ss +0000", "yyyy-MM-dd HH:mm:ss,fff 'CET'", "HH:mm:ss",
            "yyyyMMddHHmmss", "unix", "seconds");
        string Time(int second) => format == "seconds" ? $"{second}" : format == "unix" ? $"{1_900_000_000 + second}"
            : start.AddSeconds(second).ToString(format, CultureInfo.InvariantCulture);
        double[] loads = [.. Enumerable.Range(0, 6).Select(i => form.Draw(i, 3_000_000))];
        IEnumerable<string[]> rows = loads.Select((load, i) => new[] { Time(i), form.Number(load), form.Number(i / 4.0), "web" });
        string text = form.SaveAndLoad(["time", "requests per second", "error rate", "service"], form.Pick(rows, rows.Reverse()));
        return (text, () => Assert.Equal(loads, LoadTrace.Read(text, source).For(Duration.Zero).Rates));
    });

    [Fact]
    public void Matrices_and_lists_of_latencies() => ForEachForm((form, source) =>
    {
        (string From, string To, double Ms)[] links =
            [.. Cities.SelectMany(from => Cities.Select(to => (from, to))).Select((pair, i) => (pair.from, pair.to, form.Draw(i, 2_000)))];
        string unit = form.Pick("", " ms");
        string text = form.Pick(true, false)
            ? form.SaveAndLoad(["from", "to", "loss", "latency"], links.Select(l => new[] { l.From, l.To, "0", form.Number(l.Ms) + unit }))
            : form.SaveAndLoad([form.Pick("", "ms"), .. Cities],
                links.Chunk(Cities.Length).Select(row => (string[])[row[0].From, .. row.Select(l => form.Number(l.Ms) + unit)]),
                    isMatrix: true);
        return (text, () => Assert.Equal(links.Select(l => (PlaceName.Of(l.From), PlaceName.Of(l.To), l.Ms)),
            MeasuredLatencies.Read(text, new LatencySource(source)).Links.Select(l => (l.From, l.To, l.Latency.Milliseconds))));
    });

    [Fact]
    public void Samples() => ForEachForm((form, source) =>
    {
        double[] samples = [.. Enumerable.Range(0, 5).Select(i => form.Draw(i, 2_000))];
        string text = form.SaveAndLoad(["latency_ms"], samples.Select(sample => new[] { form.Number(sample) }));
        return (text, () =>
            Assert.Equal(samples.Order(), LatencySamples.Read(text, new LatencySource(source)).Samples.Select(s => s.Milliseconds)));
    });

    [Fact]
    public void Measurements() => ForEachForm((form, _) =>
    {
        double[] figures = [.. Enumerable.Range(0, 4).Select(i => form.Draw(i, 90_000))];
        string text =
            form.SaveAndLoad(["row", "scenario", "set", "metric", "measured", "unit", "use", "source"], figures.Select((figure, i) =>
            new[] { $"r{i}", "s.yaml", "seed=1; warmup=1s", "throughput.committedTps", form.Number(figure), "TPS", "fitted",
                "a paper, 2014" }));
        return (text, () => Assert.Equal(figures, MeasurementTableReader.Read("t.csv", text, []).Select(row => row.Measurement.Measured)));
    });

    private static void ForEachForm(Func<SavedForm, TableSource, (string Text, Action Check)> make)
    {
        for (int seed = 0; seed < 1_500; seed++)
        {
            WarningList warnings = new();
            (string text, Action check) = make(new SavedForm(seed), new TableSource("table.csv", "key", warnings));
            string? problem = Record.Exception(check)?.Message ?? warnings.Warnings.Select(w => w.Text).FirstOrDefault();
            Assert.True(problem is null, $"Seed {seed}: {problem}\n{text.ReplaceLineEndings("\n")}");
        }
    }
}
