using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>The end of a capacity report: the evidence and the method, for readers who want to check the answer.</summary>
internal static class FoldedParts
{
    public static IEnumerable<Block> Of(StudyView view)
    {
        if (AdviceTables.Judged(view) is { Rows.Count: > 0 } judged)
            yield return new Fold("The limits, memory and disks of the other designs", new Section(judged));
        if (view.Claims.Count > 0)
            yield return new Fold("What was claimed, and whether it holds", Claims(view));
        if (view.Subject is { Ceilings.Count: > 0 } subject)
            yield return new Fold("The load at which each resource would be full", Ceilings(view, subject));
        yield return new Fold("Finality and memory in detail", FinalityAndMemory(view));
        if (view.Subject is { Capacity: { Drawn: not null } or { Inputs.Count: > 0 } } uncertain)
            yield return new Fold("Which uncertain inputs matter", Inputs(view, uncertain));
        yield return new Fold("How the figures were found", Method(view));
        yield return new Fold("What the model leaves out", new Bullets(TrustFacts.Omissions(view)) { Css = "lines omissions" });
    }

    private static IEnumerable<Block> Claims(StudyView view)
    {
        yield return new Section(CapacityTables.Claims(view)) { Css = "claims" };
        if (view.Study.Contradictions.Count > 0)
            yield return new Section(CapacityTables.Contradictions(view));
    }

    private static IEnumerable<Block> Ceilings(StudyView view, ScenarioView subject)
    {
        Figure ladder = Figure.Of(LadderDrawing.Of(view)) with { Picture = "charts/ladder.png" };
        yield return new Section(ladder, new Box(CapacityTables.Order(view))) { Css = "columns" };
        yield return new Section(CapacityTables.Ceilings(subject));
    }

    private static IEnumerable<Block> FinalityAndMemory(StudyView view)
    {
        yield return new Section(CapacityTables.Scenarios(view));
        yield return new Section(Figure.Of(LoadFinalityDrawing.Of(view)) with { Picture = "charts/load-finality-planned.png" });
        yield return new Section(Figure.Of(MemoryComparison.Of(view)) with { Picture = "charts/memory.png" });
    }

    private static IEnumerable<Block> Inputs(StudyView view, ScenarioView subject)
    {
        yield return Prose.Note("This part varies all uncertain inputs together, including your own choices such as the number of "
            + "accounts. So its ranges answer another question than those on the first screen, and need not contain them.");
        if (subject.Capacity.Inputs.Count > 0)
            yield return new Section(Figure.Of(TornadoDrawing.Of(subject)) with { Values = CapacityTables.Inputs(subject) });
        if (subject.Capacity.Drawn is { } drawn)
            yield return new Section(CapacityTables.Sensitivities(subject, drawn));
        if (view.Study.BestDesigns.Count > 0)
            yield return new Section(CapacityTables.BestDesigns(view));
    }

    private static IEnumerable<Block> Method(StudyView view)
    {
        yield return new Facts(MethodNotes.Of(view).Select(note => new Fact(note.Name, note.Text))) { Layout = FactLayout.Bullets };
        foreach (string fallback in MethodNotes.Fallbacks(view))
            yield return Prose.Note(fallback);
        yield return Prose.Note("Costs that were measured on another machine are only roughly valid. To narrow the range, run "
            + $"{ProgramName.Text} calibrate on your own machine.");
        yield return new Facts(TrustFacts.Of(view)) { Layout = FactLayout.Grid };
        if (view.Options.Live is { } live)
            yield return new Section(CapacityTables.Live(view, live)) { Css = "live" };
    }
}
