using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Checkers;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Tests.Documentation;

[Collection(nameof(ReferencePage))]
public sealed class ReferenceTests
{
    private static readonly Lazy<string> Sources = new(() => string.Join('\n', "engine reports scenarios".Split(' ')
        .SelectMany(folder => RepositoryFolder.Files(folder, "*.cs")).Select(f => File.ReadAllText(RepositoryFolder.PathOf(f)))));

    [Fact]
    public void Every_command_and_option_is_listed()
    {
        var page = new ReferencePage("docs/reference/commands.md");
        page.Is([.. CommandPage.Lines(), .. page.Lines.SkipWhile(line => line != "## Exit codes")]);
    }

    [Fact]
    public void Every_exit_code_is_explained() => new ReferencePage("docs/reference/commands.md").Explains("Exit codes",
        typeof(ExitCode).GetFields().Select(code => $"{code.GetValue(null)}"));

    [Fact]
    public void Every_metric_is_listed_with_a_value_that_thresholds_accept()
    {
        static string Name(Metric metric) =>
            metric.Scope is MetricScope.Run or MetricScope.Study ? metric.Path : $"{MetricTable.NameOf(metric.Scope)}.{metric.Path}";
        static IEnumerable<string[]> Rows(IEnumerable<Metric> metrics) =>
            metrics.GroupBy(Example, Name, StringComparer.Ordinal).Select(names => new[] { names.Key, NameFamily.Fold(names) });

        Assert.All(MetricTable.All,
            m => Assert.Null(ThresholdReader.Read($"{Name(m)}{(m.Scope == MetricScope.Run ? "" : ".max")} < {Example(m)}", out _)));
        Assert.All(MetricTable.OfStudy, m => Assert.Null(ThresholdReader.ReadOfStudy($"{Name(m)} < {Example(m)}", out _)));
        string[] columns = ["example of a value", "metrics"];
        WrittenFigures.Page.HasTable("Metrics of a run", columns, Rows(MetricTable.All));
        WrittenFigures.Page.HasTable("Metrics of a capacity study", columns, Rows(MetricTable.OfStudy));
    }

    [Fact]
    public void A_family_stands_for_the_names_that_were_folded_into_it()
    {
        string[] names = ["seed", "mode", "finality.p50", "finality.p95", "wall.events"];
        Assert.Equal("`seed`, `mode`, `finality.{p50, p95}`, `wall.events`", NameFamily.Fold(names));
        Assert.Equal(names, NameFamily.Expand(NameFamily.Fold(names)));
    }

    [Fact]
    public void Every_warning_says_what_to_do() => new ReferencePage("docs/reference/warnings.md").Explains("Codes",
        TextSearch.All(Sources.Value,
            """(Warning\(\s*|\.When\([^;]*?,\s+|(NoEffect|WarningCode|CaughtUp|Behind|Failed) = |\((?="faults\.))"""
            + "\"(?<it>[a-z]+\\.[a-z-]+)\"[,;]")
            .Union(typeof(Warning).GetFields().Select(code => $"{code.GetValue(null)}"), StringComparer.Ordinal));

    [Fact]
    public void Every_kind_of_cause_is_explained() => WrittenFigures.Page.Explains("Kinds of causes",
        TextSearch.All(File.ReadAllText(RepositoryFolder.PathOf("reports/Causes/CauseKinds.cs")), "= \"(?<it>[a-z-]+)\""));

    [Fact]
    public void Advice_names_keys_that_exist()
    {
        string keys = ScenarioKeyTable.Markdown();
        string advice = string.Join('\n', new ReferencePage("docs/reference/warnings.md").Rows("Codes").Select(r => r[2]));
        const string Key = @"`(?<it>(batching|consensus|crypto|deployment|live|mempool|network|storage|workload)\.[A-Za-z.]+)[`:]";
        Assert.DoesNotContain(TextSearch.All(advice + Sources.Value, Key),
            key => !keys.Contains($"| `{key}` |", StringComparison.Ordinal) && MetricTable.Find(key) is null);
    }

    [Fact]
    public void Every_safety_property_is_explained_with_the_words_of_its_violation()
    {
        var page = new ReferencePage("docs/reference/safety.md");
        page.Explains("Properties", [.. SafetyMonitor.Properties, "linearizability"]);
        Assert.DoesNotContain(page.Rows("Properties"), r => !Sources.Value.Contains($"\"{r[1]}: ", StringComparison.Ordinal));
    }

    [Fact]
    public void The_page_on_validation_has_the_recorded_errors_for_other_systems()
    {
        static double Number(string cell) => double.Parse(cell, CultureInfo.InvariantCulture);
        (string Name, double Rows, double Mean, double Bias, double Worst)[] tables =
        [
            .. File.ReadLines(RepositoryFolder.PathOf("scenarios/validation/recorded.csv")).Select(l => l.Split(','))
                .Where(c => c[1] == "held-out")
                .Select(c => (c[0], Number(c[2]), Number(c[3]), Number(c[4]), Number(c[5]))),
        ];
        ILookup<bool, string[]> cells = tables.ToLookup(t => IsLearned(t.Name),
            t => new[] { t.Name, $"{t.Rows}", $"{t.Mean:0} %", $"{t.Bias:+0;-0;0} %", $"{t.Worst:+0;-0} %" });
        tables = [.. tables.Where(t => !IsLearned(t.Name))];
        double rows = tables.Sum(t => t.Rows);
        string total = $"Predictions are off by **{tables.Sum(t => t.Rows * t.Mean) / rows:0} % on average** and " +
            $"**{tables.Max(t => Math.Abs(t.Worst)):0} % at worst**, over {rows} published measurements that they were not fitted to.";
        var page = new ReferencePage("scenarios/validation/README.md");
        const string Heading = "Errors for other systems";
        int line = Array.IndexOf(page.Lines, "## " + Heading) + 2;
        page.Is([.. page.Lines[..line], total, .. page.Lines[(line + 1)..]]);
        string[] columns = ["table", "measurements", "mean error", "bias", "worst"];
        page.HasTable(Heading, columns, cells[false]);
        page.HasTable("Costs from metrics", columns, cells[true]);

        static bool IsLearned(string table) => table.StartsWith("learned-", StringComparison.Ordinal);
    }

    private static string Example(Metric metric) => metric.Unit switch
    {
        MetricUnit.Milliseconds => "200ms",
        MetricUnit.Rate => "20K/s",
        MetricUnit.Bytes => "512MB",
        MetricUnit.BytesPerSecond => "100MB/s",
        MetricUnit.Ratio => "80%",
        _ => "10",
    };
}
