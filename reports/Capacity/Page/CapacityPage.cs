using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Charts;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>The contents of report.html and report.md of a capacity study. The first screen has the answer, the second the reasons and
/// cases, and the evidence is folded.</summary>
internal static class CapacityPage
{
    public static IReadOnlyList<Subject> Subjects(StudyView view)
    {
        List<Subject> subjects = [new(HostText(view)), new($"service level: {view.Study.ServiceLevel}")];
        if (view.Study.Partial)
            subjects.Add(new Subject("incomplete") { IsAlarming = true });
        return subjects;
    }

    public static IEnumerable<Block> Lead(StudyView view)
    {
        var screen = FirstScreen.Of(view);
        Prose[] sentences =
        [
            Answer("Cause:", screen.Cause),
            Answer("Remedy:", screen.Remedy) with { Link = screen.RemedyFile is { } file ? (file, file) : null },
            Answer("You give up:", screen.Price),
            Answer("Conditions:", screen.Conditions),
            .. ConfirmationWords.Of(view).Select(fact => Answer($"{char.ToUpperInvariant(fact.Name[0])}{fact.Name[1..]}:", fact.Text)),
            Answer("Service level:", view.Study.ServiceLevelReason.Length > 0 ? ServiceLevel.Explained(view.Study) : ""),
        ];
        return sentences.Where(sentence => sentence.Text.Length > 0);
    }

    /// <summary>A study that was stopped begins with its estimates. If it finished no scenario, they are all that it has.</summary>
    public static IEnumerable<Block> Body(StudyView view)
    {
        if (view.Study.Unfinished.Count > 0)
            yield return new Section(CapacityTables.Unfinished(view));
        if (view.Scenarios.Count == 0)
            yield break;
        yield return new Section(Figures(view)) { Css = "first" };
        yield return new Section(CapacityCharts.Maps(view).Select(map => Figure.Of(map.Chart) with { Picture = $"charts/{map.Name}.png" }))
        {
            Css = "columns",
        };
        foreach (Block reason in Reasons(view))
            yield return reason;
        yield return new Section(FoldedParts.Of(view)) { Css = "folds" };
    }

    private static Prose Answer(string name, string text) => new(text) { Name = name, Css = "answer" };

    private static IEnumerable<Block> Figures(StudyView view)
    {
        var screen = FirstScreen.Of(view);
        yield return new Box(
            Small(ThroughputBars.Of(view) with { Finding = "Throughput" }, "throughput", () => ThroughputBars.Draw(view)),
            Small(LoadFinalityDrawing.OfAdvice(view) with { Finding = "Finality" }, "load-finality", () => LoadFinalityDrawing.Small(view)),
            Small(MemoryUse.Of(view) with { Finding = "Memory" }, "memory-use", () => MemoryUse.Draw(view)))
        { Css = "three" };
        yield return DecisionTables.Overview(view);
        foreach (StudyCase asked in view.Study.Cases.Where(row => row.IsAsked))
            yield return Answer("What if", CaseWords.Sentence(asked).Replace("`", "", StringComparison.Ordinal));
        if (Risks.Of(view) is [_, ..] risks)
        {
            string label = view.Advice is null ? "What matters most:" : "What matters most for the recommended design:";
            yield return Answer(label, string.Join(' ', risks.Select(risk => risk.Sentence)));
        }
        yield return Answer("How sure is this?", screen.Caveat);
    }

    private static IEnumerable<Block> Way(StudyView view, ReportTable? way)
    {
        if (way is { Rows.Count: > 0 })
            yield return way;
        string other = OtherHardware.Of(view) is { Length: > 0 } found ? found : "The study also looked for a design on other machines.";
        if (view.Study.Search is not null)
            yield return Answer("Other hardware:", other) with { Link = ("See the plan.", OtherHardware.PageName) };
    }

    private static Figure Small(Chart chart, string file, Func<SvgCanvas> draw) =>
        new(new Heading(chart.Finding, chart.Drawn), () => draw().ToString()) { Picture = $"charts/{file}.png" };

    private static IEnumerable<Block> Reasons(StudyView view)
    {
        ReportTable? way = view.Subject is { Need: > 0 } needy ? AdviceTables.Way(view, needy) : null;
        if (Way(view, way).ToList() is [_, ..] steps)
            yield return new Section(steps);
        List<ReportTable> pair = [];
        if (view.Featured is { } featured && Remedies.Of(featured).ToList() is [_, ..] changes)
            pair.Add(OrderTables.Of(changes));
        if (view.Study.Contrast is { } contrast)
            pair.Add(DecisionTables.Contrast(contrast));
        if (view is { Study.Cases.Count: > 0, Subject: { } subject })
        {
            ReportTable cases = DecisionTables.Cases(view, subject);
            if (CaseBars.Of(view) is { } chart)
                yield return new Section(Figure.Of(chart) with { Picture = "charts/what-if.png" }, new Box(cases)) { Css = "columns" };
            else
                pair.Add(cases);
        }
        if (pair.Count > 0)
            yield return new Section(pair.Select(table => new Box(table))) { Css = "columns" };
        // With one scenario, the first step of its way says the same as the table of settings.
        ReportTable[] settings = view.Scenarios.Count == 1 && way is not null ? [] : [DecisionTables.Settings(view)];
        ReportTable[] tables = [.. settings, DecisionTables.Endurance(view)];
        foreach (ReportTable table in tables.Where(t => t.Rows.Count > 0))
            yield return new Section(table);
        if (CurveDrawing.Names(view) is [_, ..] curves)
            yield return new Section(curves.Select(name => Curve(view, name))) { Css = "columns curves" };
    }

    private static string HostText(StudyView view)
    {
        List<IReadOnlyList<Experiment.Host>> hosts =
            [.. view.Experiments.Select(e => e.Deployment.Hosts).Where(h => h.Count > 0)];
        if (hosts.Count == 0)
            return "each container has its own hardware";
        int count = hosts[0].Count, cores = hosts[0].Sum(h => h.Cores);
        return hosts.TrueForAll(h => h.Count == count && h.Sum(o => o.Cores) == cores) && hosts.Count == view.Experiments.Count()
            ? $"{(count == 1 ? "one host" : $"{count} hosts")}, {cores} cores, {hosts[0].Sum(h => (double)h.Memory.Bytes) / 1e9:0.#} GB"
            : "hosts differ";
    }

    private static Figure Curve(StudyView view, string name) =>
        Figure.Of(CurveDrawing.Of(view, name)) with { Values = CapacityTables.Curve(view, name) };
}
