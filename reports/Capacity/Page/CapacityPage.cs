using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Tables;
using Aurigraph.Reports.Writers;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>The contents of report.html and report.md of a capacity study. Order: decision, verdict, cards, charts, evidence, claims,
/// inputs and memory, method, ceilings, curves, contradictions, omissions.</summary>
internal static class CapacityPage
{
    private const string Legend = "Dot: with the inputs as stated. Bar: 90 % interval from the model’s error. Thin line: also over all "
        + "uncertain inputs. Diamond: claimed, at the claimed load. Logarithmic scales.";

    public static IReadOnlyList<Subject> Subjects(StudyView view)
    {
        List<Subject> subjects = [new(HostText(view)), new($"service level: {view.Study.ServiceLevel}")];
        if (view.Study.Partial)
            subjects.Add(new Subject("incomplete") { IsAlarming = true });
        return subjects;
    }

    /// <summary>What supports the recommendation: three charts, and four answers.</summary>
    public static IEnumerable<Block> Grounds(StudyView view, Recommendation recommendation)
    {
        // These charts have no files, and their titles alone say nothing.
        var charts = new Box(DecisionChart.Of(view).Select(chart => chart.AsFigure())) { Css = "three" };
        yield return new Widget(() => HtmlWriter.Of(charts, Prose.Note(Legend)));
        var answers = new Facts(recommendation.Answers.Select(a => new Fact(a.Question, a.Answer))) { Layout = FactLayout.Answers };
        ReportTable[] tables = [CapacityTables.Tuned(view), OrderTables.Of(recommendation.Changes)];
        Box[] filled = [.. tables.Where(table => table.Rows.Count > 0).Select(table => new Box(table))];
        yield return filled.Length == 0 ? answers : new Box(new Box(filled) { Css = "stack" }, new Box(answers)) { Css = "columns" };
    }

    public static IEnumerable<Block> Lead(StudyView view, CapacityVerdict verdict)
    {
        if (verdict.Measurement.Length > 0)
            yield return new Prose(verdict.Measurement, ProseStyle.Strong);
        yield return Prose.Beneath(verdict.Beneath);
        if (view.Study.ServiceLevelReason.Length > 0)
            yield return Prose.Beneath($"Service level: {ServiceLevel.Explained(view.Study)}");
        foreach (string fallback in MethodNotes.Fallbacks(view))
            yield return Prose.Beneath(fallback);
    }

    /// <summary>A study that was stopped begins with its estimates. If it finished no scenario, they are all that it has.</summary>
    public static IEnumerable<Block> Body(StudyView view)
    {
        if (view.Study.Unfinished.Count == 0)
            return Findings(view);
        var estimates = new Section(CapacityTables.Unfinished(view));
        return view.Scenarios.Count == 0 ? [estimates] : Findings(view).Prepend(estimates);
    }

    private static IEnumerable<Block> Findings(StudyView view)
    {
        yield return new Widget(() => ScenarioCards.Render(view), CapacityTables.Scenarios(view));
        yield return new Box(FirstCharts(view)) { Css = "charts" };
        // On the page, a rule sets the evidence off.
        yield return new Widget(() => "", new Heading("How far to trust this"));
        yield return new Facts(TrustFacts.Of(view)) { Layout = FactLayout.Grid };
        yield return view.Options.Live is { } live
            ? new Section(CapacityTables.Live(view, live)) { Css = "live" }
            : new Section(new Heading(LiveWords.Title), new Prose(LiveComparison.NoneKnown)) { Css = "live" };
        if (view.Claims.Count > 0)
            yield return new Section(CapacityTables.Claims(view)) { Css = "claims" };
        if (view.Study.BestDesigns.Count > 0)
            yield return new Section(CapacityTables.BestDesigns(view));
        if (view.Subject is { Capacity.Drawn: { } drawn } decided)
            yield return new Section(CapacityTables.Sensitivities(decided, drawn));
        yield return new Section(InputsAndMemory(view)) { Css = "columns" };
        yield return new Section(Method(view), new Box(CapacityTables.Order(view))) { Css = "columns" };
        if (view.Subject is { Ceilings.Count: > 0 } subject)
            yield return new Section(CapacityTables.Ceilings(subject));
        if (CurveDrawing.Names(view) is [_, ..] curves)
            yield return new Section(curves.Select(name => Curve(view, name))) { Css = "columns curves" };
        if (view.Scenarios.Where(s => s.Capacity.ClaimMode.Count > 0).ToList() is [_, ..] claiming)
            yield return new Section(claiming.Select(s => new Box(CapacityTables.ClaimMode(s)))) { Css = "columns" };
        if (view.Study.Contradictions.Count > 0)
            yield return new Section(CapacityTables.Contradictions(view));
        yield return new Section(
            new Heading("What this model leaves out"), new Bullets(TrustFacts.Omissions(view)) { Css = "lines omissions" });
    }

    private static string HostText(StudyView view)
    {
        List<IReadOnlyList<Experiment.Host>> hosts =
            [.. view.Experiments.Select(e => e.Deployment.Hosts).Where(h => h.Count > 0)];
        if (hosts.Count == 0)
            return "no shared host";
        int count = hosts[0].Count, cores = hosts[0].Sum(h => h.Cores);
        return hosts.TrueForAll(h => h.Count == count && h.Sum(o => o.Cores) == cores) && hosts.Count == view.Experiments.Count()
            ? $"{(count == 1 ? "one host" : $"{count} hosts")}, {cores} cores, {hosts[0].Sum(h => (double)h.Memory.Bytes) / 1e9:0.#} GB"
            : "hosts differ";
    }

    private static IEnumerable<Block> FirstCharts(StudyView view)
    {
        yield return Figure.Of(LoadFinalityDrawing.Of(view)) with { Picture = "charts/load-finality.png" };
        if (view.Subject is not { } subject)
            yield break;
        var ladder = Figure.Of(LadderDrawing.Of(view));
        var change = new Prose(subject.Capacity.CheapestChange ?? "not searched for; use aurigraph-sim plan.")
        {
            Name = "Cheapest change:",
            Css = $"change {subject.Series.Css}",
        };
        yield return ladder with { Picture = "charts/ladder.png", Notes = [.. ladder.Notes, change] };
    }

    private static IEnumerable<Block> InputsAndMemory(StudyView view)
    {
        if (view.Subject is { Capacity.Inputs.Count: > 0 } subject)
            yield return Figure.Of(TornadoDrawing.Of(subject)) with { Values = CapacityTables.Inputs(subject) };
        yield return Figure.Of(MemoryComparison.Of(view)) with { Picture = "charts/memory.png" };
    }

    private static Figure Curve(StudyView view, string name) =>
        Figure.Of(CurveDrawing.Of(view, name)) with { Values = CapacityTables.Curve(view, name) };

    private static Box Method(StudyView view)
    {
        string[] limits =
        [
            view.Caveats.Scope(CapacityVerdict.OwnNode),
            "Costs measured on another machine are only roughly valid; run `aurigraph-sim calibrate` on the target machine to narrow the "
                + "interval.",
            "Intervals cover the uncertain inputs, not what the model leaves out; see the list at the end of this page.",
        ];
        return new Box(
            new Heading("Method"), new Facts(MethodNotes.Of(view).Select(n => new Fact(n.Name, n.Text))) { Layout = FactLayout.Bullets },
            new Heading("Limits"), new Bullets(limits) { Css = "limits", MarksCode = true });
    }
}
