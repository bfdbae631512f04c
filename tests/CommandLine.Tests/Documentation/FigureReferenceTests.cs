using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Compares the reference with the files of results that have every optional part.</summary>
[Collection(nameof(ReferencePage))]
public sealed class FigureReferenceTests
{
    [Fact]
    public void Every_figure_of_a_run_is_explained()
    {
        using var folder = new ScenarioFolder();
        WholeResults.WriteRun(folder["run"]);
        Explains("Figures of a run", folder["run"]);
    }

    [Fact]
    public void Every_figure_of_a_capacity_study_is_explained()
    {
        using var folder = new ScenarioFolder();
        WholeResults.WriteStudy(folder["study"]);
        Explains("Figures of a capacity study", folder["study"]);
    }

    [Fact]
    public async Task Every_column_of_a_sweep_is_explained()
    {
        const string Key = "batching.maxDelay";
        using var folder = ScenarioFolder.WithSmall();
        await File.WriteAllTextAsync(folder["sweep.yaml"],
            $"schema: aurigraph.sim/sweep/1\nname: delays\nscenario: small.yaml\nvary: {{ {Key}: [5ms, 9ms] }}");
        (await folder.RunAsync("sweep", "sweep.yaml")).Exits(0);
        WrittenFigures.Page.Explains("sweep.csv", WrittenFigures.In(folder["results/delays"])["sweep.csv"]
            .Select(name => name == Key ? "KEY" : MetricTable.All.Any(m => m.Path == name) ? "METRIC" : name));
    }

    [Fact]
    public async Task Every_main_field_of_a_plan_is_explained()
    {
        using var folder = ScenarioFolder.WithSmall();

        JsonNode plan = await JsonOfAsync(folder, "plan", "small.yaml", "--target", "1K/s", "--no-verify");

        JsonNode recommendation = plan["recommendation"]!;
        IEnumerable<string> below = FieldsOf(recommendation).Select(field => $"recommendation.{field}");
        WrittenFigures.Page.Explains("plan.json", FieldsOf(plan).Where(field => field != "recommendation").Concat(below));
        WrittenFigures.Page.Explains("A design in plan.json", FieldsOf(recommendation["design"]!));
    }

    [Fact]
    public async Task Every_figure_on_resuming_commits_is_explained()
    {
        using var folder = new ScenarioFolder();

        JsonNode campaign = await JsonOfAsync(folder, "fuzz", "--seeds", "1..1");

        WrittenFigures.Page.Explains("Figures of fuzz", FieldsOf(campaign["resumption"]!));
    }

    [Fact]
    public void Documented_units_are_those_of_thresholds()
    {
        List<string[]> rows = [.. WrittenFigures.Page.RowsByName("summary.json"), .. WrittenFigures.Page.RowsByName("capacity.json")];
        Assert.All(MetricTable.All.Concat(MetricTable.OfStudy).Where(m => m.Unit != MetricUnit.Count), metric =>
        {
            string list = metric.Scope switch
            {
                MetricScope.Run => "",
                MetricScope.Study => "scenarios[].",
                _ => $"{MetricTable.NameOf(metric.Scope)}s[].",
            };
            string unit = metric.Unit switch
            {
                MetricUnit.Milliseconds => "ms",
                MetricUnit.Rate when metric.Path.StartsWith("queries.", StringComparison.Ordinal) => "queries/s",
                MetricUnit.Rate => "TPS",
                MetricUnit.Bytes => "bytes",
                MetricUnit.BytesPerSecond => "bytes/s",
                _ => "ratio",
            };
            Assert.Equal(unit, rows.Single(r => r[0] == list + metric.Path)[1]);
        });
    }

    private static async Task<JsonNode> JsonOfAsync(ScenarioFolder folder, params string[] arguments) =>
        JsonNode.Parse((await folder.RunAsync([.. arguments, "--json"])).Exits(0).Output)!;

    private static IEnumerable<string> FieldsOf(JsonNode node) => node.AsObject().Select(field => field.Key);

    private static void Explains(string section, string folder)
    {
        ReferencePage page = WrittenFigures.Page;
        ILookup<string, string> files = WrittenFigures.In(folder);
        Assert.Equal(files.Select(f => f.Key).Order(), page.Subheadings(section).Order());
        Assert.All(files, file => page.Explains(file.Key, file.Where(name => !file.Any(other => WrittenFigures.IsBelow(other, name)))));
    }
}
