using System.Text;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Page;
using Aurigraph.Reports.Tables;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>Renders report.html of a capacity study: a single file without scripts or network requests. Order: decision, verdict, cards,
/// charts, evidence, claims, inputs and memory, method, ceilings, curves, contradictions, omissions.</summary>
internal static class CapacityPage
{
    /// <summary>The page as text. Equal studies give equal text.</summary>
    public static string Render(StudyView view)
    {
        var verdict = CapacityVerdict.Of(view);
        StringBuilder html = new();
        PageFrame.Open(html,
            $"Capacity: {string.Join(", ", view.Scenarios.Take(4).Select(s => s.Label))}{(view.Scenarios.Count > 4 ? " and more" : "")}",
            ["page.css", "capacity.css"]);
        Header(html, view);
        html.Append("<main>\n").Append(Recommendation.Of(view) is { } recommendation
            ? $"{DecisionSection.Render(view, recommendation)}<h2 class=\"verdict finding\">{Html.Prose(verdict.Sentence)}</h2>\n"
            : $"<h1 class=\"verdict\">{Html.Prose(verdict.Sentence)}</h1>\n");
        if (verdict.Measurement.Length > 0)
            html.Append("<p class=\"measure\">").Append(Html.Prose(verdict.Measurement)).Append("</p>\n");
        html.Append("<p class=\"beneath\">").Append(Html.Prose(verdict.Beneath)).Append("</p>\n");
        if (view.Study.ServiceLevelReason.Length > 0)
            html.Append("<p class=\"beneath\">Service level: ").Append(Html.Escape(ServiceLevel.Explained(view.Study))).Append("</p>\n");
        html.Append(ScenarioCards.Render(view));
        FirstCharts(html, view);
        Trust(html, view);
        Live(html, view);
        if (view.Claims.Count > 0)
            html.Append("<section class=\"claims\">\n").Append(TableHtml.Render(CapacityTables.Claims(view))).Append("</section>\n");
        if (view.Study.BestDesigns.Count > 0)
            html.Append("<section>\n").Append(TableHtml.Render(CapacityTables.BestDesigns(view))).Append("</section>\n");
        if (view.Subject is { Capacity.Drawn: { } drawn } decided)
            html.Append("<section>\n").Append(TableHtml.Render(CapacityTables.Sensitivities(decided, drawn))).Append("</section>\n");
        InputsAndMemory(html, view);
        Method(html, view);
        if (view.Subject is { Ceilings.Count: > 0 } subject)
            html.Append("<section>\n").Append(TableHtml.Render(CapacityTables.Ceilings(subject))).Append("</section>\n");
        Curves(html, view);
        ClaimMode(html, view);
        if (view.Study.Contradictions.Count > 0)
            html.Append("<section>\n").Append(TableHtml.Render(CapacityTables.Contradictions(view))).Append("</section>\n");
        html.Append("<section>\n<h2>What this model leaves out</h2>\n<ul class=\"lines omissions\">\n");
        foreach (string omission in TrustFacts.Omissions(view))
            html.Append("<li>").Append(Html.Escape(omission)).Append("</li>\n");
        html.Append("</ul>\n</section>\n</main>\n");
        PageFrame.Close(html);
        return html.ToString();
    }

    /// <summary>All tables, in the order of the Markdown report.</summary>
    public static IEnumerable<ReportTable> Tables(StudyView view)
    {
        yield return CapacityTables.Scenarios(view);
        if (view.Claims.Count > 0)
            yield return CapacityTables.Claims(view);
        if (view.Options.Live is { } live)
            yield return CapacityTables.Live(view, live);
        if (view.Study.BestDesigns.Count > 0)
            yield return CapacityTables.BestDesigns(view);
        yield return CapacityTables.Order(view);
        if (view.Subject is { } subject)
        {
            if (subject.Ceilings.Count > 0)
                yield return CapacityTables.Ceilings(subject);
            if (subject.Capacity.Drawn is { } drawn)
                yield return CapacityTables.Sensitivities(subject, drawn);
            if (subject.Capacity.Inputs.Count > 0)
                yield return CapacityTables.Inputs(subject);
        }
        foreach (string curve in CurveDrawing.Names(view))
            yield return CapacityTables.Curve(view, curve);
        foreach (ScenarioView scenario in view.Scenarios.Where(s => s.Capacity.ClaimMode.Count > 0))
            yield return CapacityTables.ClaimMode(scenario);
        if (view.Study.Contradictions.Count > 0)
            yield return CapacityTables.Contradictions(view);
    }

    private static void Header(StringBuilder html, StudyView view)
    {
        html.Append("<header><span><b>Aurigraph.Sim</b> capacity report</span><span>").Append(Html.Escape(HostText(view)))
            .Append("</span><span>service level: ").Append(Html.Escape(view.Study.ServiceLevel)).Append("</span>");
        if (view.Study.Partial)
            html.Append("<span class=\"fail\">incomplete</span>");
        if (view.Options.Date is { } date)
            html.Append($"<time datetime=\"{date:yyyy-MM-dd}\">{date:d MMM yyyy}</time>");
        html.Append("</header>\n");
    }

    private static string HostText(StudyView view)
    {
        List<IReadOnlyList<Experiment.Host>> hosts =
            [.. view.Study.Scenarios.Select(s => s.Experiment.Deployment.Hosts).Where(h => h.Count > 0)];
        if (hosts.Count == 0)
            return "no shared host";
        int count = hosts[0].Count, cores = hosts[0].Sum(h => h.Cores);
        return hosts.TrueForAll(h => h.Count == count && h.Sum(o => o.Cores) == cores) && hosts.Count == view.Scenarios.Count
            ? $"{(count == 1 ? "one host" : $"{count} hosts")}, {cores} cores, {hosts[0].Sum(h => (double)h.Memory.Bytes) / 1e9:0.#} GB"
            : "hosts differ";
    }

    private static void FirstCharts(StringBuilder html, StudyView view)
    {
        html.Append("<div class=\"charts\">\n").Append(LoadFinalityDrawing.Of(view).Figure());
        if (view.Subject is { } subject)
        {
            html.Append(LadderDrawing.Of(view).Figure($"<p class=\"change {subject.Series.Css}\"><b>Cheapest change:</b> "
                + Html.Prose(subject.Capacity.CheapestChange ?? "not searched for; use aurigraph-sim plan.") + "</p>\n"));
        }
        html.Append("</div>\n");
    }

    private static void Trust(StringBuilder html, StudyView view)
    {
        html.Append("<dl class=\"trust\" aria-label=\"Evidence for this report\">\n");
        foreach (TrustFacts fact in TrustFacts.Of(view))
        {
            string text = fact.IsCode ? $"<code>{Command(fact.Text)}</code>" : Html.Prose(fact.Text);
            html.Append(fact.IsWide ? "<div class=\"two\"><dt>" : "<div><dt>").Append(Html.Escape(fact.Name)).Append("</dt><dd>")
                .Append(text).Append("</dd></div>\n");
        }
        html.Append("</dl>\n");
    }

    // Keeps options in one piece, so that lines do not break after their hyphens.
    private static string Command(string text) =>
        string.Join(' ', text.Split(' ').Select(w => w.StartsWith("--", StringComparison.Ordinal)
            ? $"<span class=\"whole\">{Html.Escape(w)}</span>" : Html.Escape(w)));

    private static void Live(StringBuilder html, StudyView view)
    {
        html.Append("<section class=\"live\">\n");
        if (view.Options.Live is { } live)
            html.Append(TableHtml.Render(CapacityTables.Live(view, live)));
        else
            html.Append("<h2>").Append(Html.Escape(LiveWords.Title)).Append("</h2>\n<p>").Append(Html.Escape(LiveComparison.NoneKnown))
                .Append("</p>\n");
        html.Append("</section>\n");
    }

    private static void InputsAndMemory(StringBuilder html, StudyView view)
    {
        html.Append("<section class=\"columns\">\n");
        if (view.Subject is { Capacity.Inputs.Count: > 0 } subject)
            html.Append(TornadoDrawing.Of(subject).Figure());
        html.Append(MemoryComparison.Of(view).Figure()).Append("</section>\n");
    }

    private static void Method(StringBuilder html, StudyView view)
    {
        html.Append("<section class=\"columns\">\n<div>\n<h2>Method</h2>\n<ul class=\"limits\">\n");
        foreach ((string name, string text) in MethodNotes.Of(view))
            html.Append("<li><b>").Append(Html.Escape(name)).Append(":</b> ").Append(Html.Escape(text)).Append("</li>\n");
        html.Append("</ul>\n<h2 class=\"next\">Limits</h2>\n<ul class=\"limits\">\n<li>").Append(Html.Escape(CapacityVerdict.Scope(view)))
            .Append("</li>\n")
            .Append(
                "<li>Costs measured on another machine are only roughly valid; run <code>aurigraph-sim calibrate"
                    + "</code> on the target machine to narrow the interval.</li>\n")
            .Append(
                "<li>Intervals cover the uncertain inputs, not what the model leaves out; see the list at the end of this page.</li>\n"
                    + "</ul>\n</div>\n<div>\n")
            .Append(TableHtml.Render(CapacityTables.Order(view))).Append("</div>\n</section>\n");
    }

    private static void Curves(StringBuilder html, StudyView view)
    {
        IReadOnlyList<string> names = CurveDrawing.Names(view);
        if (names.Count == 0)
            return;
        html.Append("<section class=\"columns curves\">\n");
        foreach (string name in names)
            html.Append(CurveDrawing.Of(view, name).Figure());
        html.Append("</section>\n");
    }

    private static void ClaimMode(StringBuilder html, StudyView view)
    {
        List<ScenarioView> modes = [.. view.Scenarios.Where(s => s.Capacity.ClaimMode.Count > 0)];
        if (modes.Count == 0)
            return;
        html.Append("<section class=\"columns\">\n");
        foreach (ScenarioView scenario in modes)
            html.Append("<div>\n").Append(TableHtml.Render(CapacityTables.ClaimMode(scenario))).Append("</div>\n");
        html.Append("</section>\n");
    }
}
