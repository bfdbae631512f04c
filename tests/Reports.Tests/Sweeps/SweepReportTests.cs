using System.Text.Json.Nodes;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.Reports.Sweeps;
using Aurigraph.Reports.Writers;
using Parquet;

namespace Aurigraph.Reports.Tests.Sweeps;

public sealed class SweepReportTests
{
    private const string Tps = "throughput.committedTps";
    private const string P95 = "finality.p95";

    [Fact]
    public void Main_effects_and_noise_are_those_of_the_formula_that_made_the_figures()
    {
        int[] two = [0, 1];
        SweepResult result =
            Of([.. from a in two from b in two from seed in two select Run(a, b, 100 + (10 * a) - (40 * b) + (2 * seed), 1)]);

        Assert.Equal([("<b>", 40.0, "0"), ("a", 10.0, "1")], MainEffect.Of(result, Tps).Select(e => (e.Key.Path, e.Size, e.Highest.Name)));
        Assert.Equal(Math.Sqrt(2), MainEffect.SeedDeviation(result, Tps)!.Value, 9);
    }

    [Fact]
    public void Drawn_values_are_averaged_in_ranges()
    {
        SweepResult result = Of([.. Enumerable.Range(0, 12).Reverse().Select(a => Run(a, 0, a, 1))]);

        Assert.Equal([("0..2", 1.0), ("3..5", 4.0), ("6..8", 7.0), ("9..11", 10.0)],
            MainEffect.Of(result with { Plan = result.Plan with { IsDrawn = true } }, Tps)[0].Levels.Select(l => (l.Name, l.Mean)));
    }

    [Fact]
    public void The_front_keeps_ties_and_drops_what_is_beaten_unmeasured_or_a_lower_bound()
    {
        var front = ParetoFront.Of(Of(Run(1, 0, 10, 1), Run(2, 0, 20, 5), Run(3, 0, 20, 6), Run(4, 0, 15, 5), Run(5, 0, 10, 1),
            Run(6, 0, 99, null), Run(7, 0, 99, 0.5, isAtLeast: true)));

        Assert.Equal([2, 1, 5], front.Best.Select(p => p.Run.Combination));
        Assert.Equal(2, front.LeftOut);
    }

    [Fact]
    public void The_page_escapes_keys_and_copes_with_zeros_and_missing_figures()
    {
        string page = HtmlWriter.Page(SweepReport.Of(Of(Run(1, 0, 0, null)), "")).Split("<main>")[1];

        Assert.Contains("<h3>&lt;b&gt;</h3>", page, StringComparison.Ordinal);
        Assert.Contains($"No run measured {P95}", page, StringComparison.Ordinal);
        Assert.DoesNotContain("NaN", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_Parquet_file_has_the_columns_and_values_of_the_CSV_file()
    {
        SweepResult result = Of(Run(1, 0, 10, 2.5), Run(2, 0, 0, null));
        string[][] csv = [.. SweepCsv.Text(result).TrimEnd('\n').Split('\n').Select(l => l.Split(','))];
        int column = Array.IndexOf(csv[0], P95);
        using var file = new MemoryStream();
        await SweepParquet.WriteAsync(result, file);

        await using ParquetReader reader = await ParquetReader.CreateAsync(new MemoryStream(file.ToArray()));
        using ParquetRowGroupReader rows = reader.OpenRowGroupReader(0);
        double?[] values = new double?[rows.RowCount];
        await rows.ReadAsync<double>(reader.Schema.DataFields[column], values.AsMemory());

        Assert.Equal(csv[0], reader.Schema.DataFields.Select(f => f.Name));
        Assert.Equal([P95, "2.5", ""], csv.Select(row => row[column]));
        Assert.Equal([2.5, null], values);
    }

    [Fact]
    public void A_swept_text_never_becomes_a_formula_and_a_negative_number_stays_a_number()
    {
        SweptRun run = Run(1, 0, 10, 1);

        string csv = SweepCsv.Text(Of(run with { Run = run.Run with { Values = [new("=1+1", null), new("-2", -2)] } }));

        Assert.Contains(",'=1+1,-2,", csv, StringComparison.Ordinal);
    }

    private static SweptRun Run(int a, int b, double tps, double? p95, bool isAtLeast = false) =>
        new(1, new PlannedRun(a + (100 * b), [new($"{a}", a), new($"{b}", b)], 1, ""), "job", new JsonObject
        {
            ["throughput"] = new JsonObject { ["committedTps"] = tps },
            ["finality"] = new JsonObject { ["p95"] = p95, ["isAtLeast"] = isAtLeast ? new JsonArray("p95") : [] },
        });

    private static SweepResult Of(params SweptRun[] runs) => new(new SweepPlan
    {
        Name = "test",
        Description = "",
        Scenario = "small",
        ScenarioFile = "small.yaml",
        Keys = [new("a", ""), new("<b>", "")],
        Figures = [Tps, P95],
        Pareto = [new(Tps, IsMaximised: true), new(P95, IsMaximised: false)],
        Runs = [.. runs.Select(r => r.Run)],
    }, "1.0+0", runs);
}
