using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Tables;

/// <summary>The tables of the designs that a study has found or was asked about.</summary>
internal static class AdviceTables
{
    /// <summary>The steps from the subject to its planned load. It has no rows if the subject needs none, or none was found.</summary>
    public static ReportTable Way(StudyView view, ScenarioView subject)
    {
        List<string[]> rows = [];
        if (subject.Capacity.Tuned is { } best)
        {
            rows.Add(["Change the settings", .. Figures(subject, best), $"{CapacityWords.Capital(SettingsWords.Changes(subject, best))}.",
                SettingsWords.GivesUp(best), SettingsWords.FileOf(subject.Capacity.Name)]);
        }
        BestSettings? before = subject.Capacity.Tuned;
        foreach (StepToTarget step in view.Study.Steps)
        {
            string description = StepWords.Description(before?.Experiment ?? subject.Capacity.Experiment, step.Design.Experiment);
            rows.Add([CapacityWords.Capital(StepWords.Action(step)), .. Figures(subject, step.Design), description,
                GivesUp(step.Design, before), StepWords.FileOf(step)]);
            before = step.Design;
        }
        if (!StepWords.ReachTarget(view) && Recommendation.DesignOf(view) is { } design)
            rows.Add(HardwareRow(design, qualifies: view.Study.Search?.Order?.Qualifies ?? true));
        return new("way", $"The way from {subject.Label} to {NumberFormat.Count(subject.Need)} TPS",
            "Each step builds on the one before, except for other hardware. The files are beside this report",
            [new("Step", ColumnKind.Head), new("Highest TPS", ColumnKind.Strong), new("Recommended", ColumnKind.Number),
             new("Archive per day", ColumnKind.Number), new("Design"), new("What you give up"), new("File", ColumnKind.Code)],
            [.. rows.Select((row, index) => (string[])[$"{index + 1}. {row[0]}", .. row[1..]])])
        {
            Note = "A recommended load has a margin of a fifth, and all nodes catch up after a restart. Each file has that load."
                + (StepWords.ReachTarget(view) || view.Study.Steps.Any(step => step.Kind != StepKind.Division) || view.Study.Partial ? ""
                    : " Faster disks, faster network cards, twice the cores or twice the memory alone would gain little."),
        };
    }

    /// <summary>The verdict, the limit, the memory and the disks of each such design.</summary>
    public static ReportTable Judged(StudyView view) => new("judged", "How far these designs go",
        "Judged like the scenarios, at the planned load or else at the highest sustained one. Memory is for 70 % of the highest",
        [new("Design", ColumnKind.Head), new("Roll out?", ColumnKind.Verdict), new("Recovers at", ColumnKind.Number), new("Limit"),
         new("Fullest memory", ColumnKind.Number), new("Archive per day", ColumnKind.Number), new("Room on disk")],
        [.. Designs(view).Select(design => JudgedRow(design.Label, design.View))])
    {
        Note = string.Join(' ', Designs(view).Where(design => design.View.Decision.Verdict == GoVerdict.GoIf)
            .Select(design => $"{design.Label}: only {design.View.Reason}.")),
    };

    private static string[] Figures(ScenarioView subject, BestSettings design) =>
    [
        NumberFormat.Count(design.SustainedTps), DecisionTables.Recommended(design),
        DecisionTables.Size(design.Judged is { } judged ? DailyWrites.Of(subject.Of(judged))?.Archive : null),
    ];

    private static string GivesUp(BestSettings design, BestSettings? before)
    {
        BestSettings further = design with { GivesUp = [.. design.GivesUp.Except(before?.GivesUp ?? [])] };
        return before is not null && further.GivesUp.Count == 0 ? "Nothing more." : SettingsWords.GivesUp(further);
    }

    private static string[] HardwareRow(Plan design, bool qualifies) =>
    [
        "Order other hardware", NumberFormat.Count(design.Target.Tps), qualifies ? NumberFormat.Count(design.Target.Tps) : "not shown",
        "see the plan", $"{CapacityWords.Capital(OtherHardware.Purchase(design))}.", $"See {OtherHardware.PageName}.",
        Recommendation.FileName,
    ];

    private static IEnumerable<(string Label, ScenarioView View)> Designs(StudyView view)
    {
        IEnumerable<(string Label, ScenarioCapacity? Judged)> ofSubject =
        [
            .. view.Study.Steps.Select(step => (StepWords.FileOf(step), step.Design.Judged)),
            .. view.Study.Cases.SelectMany(row =>
                new[] { (CaseWords.Label(row), row.Written), ($"{CaseWords.Label(row)}, at best", row.Best) }),
        ];
        return
        [
            .. view.Scenarios.Where(s => s.AtBest is not null).Select(s => ($"{s.Label} at best", s.AtBest!)),
            .. ofSubject.Where(design => design.Judged?.Knee is not null)
                .Select(design => (design.Label, view.Subject!.Of(design.Judged!))),
        ];
    }

    private static string[] JudgedRow(string label, ScenarioView design) =>
    [
        label, CapacityTables.Go(design.Decision.Verdict), DecisionTables.Recovering(design.Capacity),
        CapacityWords.Capital(CapacityFindings.FirstLimit(design)),
        design.Fullest is { } full ? $"{NumberFormat.Bytes(full.Peak)} of {NumberFormat.Bytes(full.Limit)}" : NumberFormat.Nothing,
        DecisionTables.Size(DailyWrites.Of(design)?.Archive), DecisionTables.Room(design.Capacity),
    ];
}
