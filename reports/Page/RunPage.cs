using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Maps;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Profiles;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.TimeCharts;
using Aurigraph.Reports.Workloads;

namespace Aurigraph.Reports.Page;

/// <summary>The page of a run. Order: verdict with cause and remedy; throughput, finality and memory, as figures and over time; other
/// figures, charts, tables, environment.</summary>
internal sealed class RunPage(RunResult result, ExperimentDefinition experiment, RunReportOptions options)
{
    private const string Transactions = "transactions";
    private const string Resources = "resources";

    private static readonly string Script = $"/*\n{PageFrame.Resource("LICENSE-uPlot.txt")}\n*/\n"
        + PageFrame.Resource("uPlot.iife.min.js") + PageFrame.Resource("time-charts.js");

    public IReadOnlyList<Subject> Subjects =>
    [
        new($"{result.Scenario}, {result.Mode}{(result.Partial ? ", partial" : "")}"),
        new(result.TraceHash.Length > 0 ? $"seed {result.Seed}, trace" : $"seed {result.Seed}") { Code = result.TraceHash },
    ];

    public PageAssets Assets => new("uPlot.min.css", "time-charts.css")
    {
        Script = Script,
        Data = ("time-data", () => TimeChartJson.Text(ChartsOverTime)),
    };

    private Dictionary<string, TimeChart> ChartsOverTime => field ??= Charts();

    public IEnumerable<Block> Lead()
    {
        if (result.Diagnosis is not { } diagnosis)
            yield break;
        yield return Prose.Beneath(diagnosis.Cause) with { Name = "Cause:" };
        yield return Prose.Beneath(diagnosis.Remedy.Text) with { Name = "Remedy:" };
        if (RemedyCommand.Of(result, options) is { } command)
            yield return new Bullets([$"`{command}`"]) { MarksCode = true, Css = "lines command" };
    }

    public IEnumerable<Block> Body(Verdict verdict, string resolvedYaml)
    {
        yield return KeyFigures.First(result, experiment);
        if (ProjectionTable.Brief(result) is { } brief)
            yield return brief;
        if (result.Safety.Violations.Count > 0)
            yield return PageLists.Violations(result);
        if (result.LastEvents.Count > 0)
            yield return Prose.Note(EventPage.Introduction(result)) with { Target = EventPage.FileName };
        yield return TransactionsOverTime();
        if (LedgerWords.Untested(result) is { } untested)
            yield return Prose.Beneath($"This design is {untested}.");
        yield return KeyFigures.Others(result, experiment);
        yield return Prose.Beneath(verdict.Beneath);
        Block[] causes = [.. new[] { UseDrawing.Of(result), WaitsDrawing.Of(result.Profile.Transactions) }.OfType<Block>()];
        yield return Columns(Figure.Of(DeploymentMap.OfRun(result, experiment)), Stack(causes));
        if (result.Kinds.Count > 0)
            yield return Columns(new Box(KindWords.Table(result.Kinds)), KindsDrawing.Of(result.Kinds));
        if (result.Outcomes.Count > 0)
            yield return new Section(OutcomeWords.Table(result.Outcomes));
        if (result.Queries is { } queries)
            yield return new Section(QueryWords.Table(queries));
        if (ChartsOverTime[Resources].Panels.Count > 0)
            yield return ResourcesOverTime();
        var phases = Figure.Of(new Heading(Findings.Phases(result), "Mean time of a transaction by phase, ms"),
            narrow => PhasesDrawing.Draw(result, narrow));
        yield return Columns(Figure.Of(FinalityCurveDrawing.Of(result, experiment)), Stack(phases, PageTables.Elections(result)));
        if (result.Projection.Count > 0)
            yield return ProjectionTable.Of(result);
        if (result.ModelIntervals.Count > 0)
            yield return new Section(RunIntervals.Table(result));
        yield return new Section(PageTables.Containers(result, experiment));
        foreach (Block table in ClusterTable.Of(result))
            yield return new Section(table);
        yield return Columns(Figure.Of(MemoryDrawing.Of(result)), new Box(PageTables.Thresholds(result)));
        Box environment = PageLists.Environment(result, experiment, options);
        yield return Columns(
            ScenarioText.Of(resolvedYaml), Stack([PageLists.Warnings(result), environment, .. PageLists.Omissions(result, options)]));
    }

    private static Section Columns(params Block[] blocks) => new(blocks) { Css = "columns" };

    private static Box Stack(params Block[] blocks) => new(blocks) { Css = "stack" };

    /// <summary>The first chart has throughput, finality and memory in one row. The backlog goes with the resources.</summary>
    private Dictionary<string, TimeChart> Charts()
    {
        (TimeChart transactions, TimeChart resources) = (TransactionPanels.Of(result, experiment), ResourcePanels.Of(result, experiment));
        ILookup<bool, TimePanel> byIsDetail = transactions.Panels.ToLookup(panel => panel.Title == TransactionPanels.Backlog);
        return new Dictionary<string, TimeChart>(StringComparer.Ordinal)
        {
            [Transactions] = transactions with { Panels = [.. byIsDetail[false], .. ResourcePanels.MemoryShares(result)] },
            [Resources] =
                resources with { Panels = [.. resources.Panels.Where(p => p.Title != ResourcePanels.Memory), .. byIsDetail[true]] },
        };
    }

    private Section TransactionsOverTime()
    {
        int seconds = TimelineSeries.Of(result.Timeline).SecondsPerRow;
        string per = seconds == 1 ? "Per second of the run" : $"Per {seconds} s of the run, finality of the worst second";
        string bound = result.Finality.Unfinished > 0 ? "; finality is a lower bound where transactions never became final" : "";
        TimeChart chart = ChartsOverTime[Transactions];
        return new Section(TimeChartHtml.Of(Transactions, chart, new Heading(Findings.Throughput(result), per + bound)),
            new Widget(() => TimeChartHtml.Marks(chart)));
    }

    private Section ResourcesOverTime()
    {
        IReadOnlyList<string> idle = ResourcePanels.Idle(result);
        string unused = idle.Count == 0 ? "" : $"; never above 5 %: {string.Join(", ", idle)}";
        var heading = new Heading(
            FirstFull.Sentence(result, experiment).TrimEnd('.'), $"Fullest container of each role in each interval{unused}");
        return new Section(TimeChartHtml.Of(Resources, ChartsOverTime[Resources], heading));
    }
}
