using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Tables;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Tables;

/// <summary>The tables of the first two screens of a capacity report.</summary>
internal static class DecisionTables
{
    private const string Containers = "deployment.containers";

    /// <summary>One row for each scenario.</summary>
    public static ReportTable Overview(StudyView view) => new("overview", "", "",
        [new("Scenario", ColumnKind.Head), new("Nodes", ColumnKind.Number), new("Cores", ColumnKind.Number),
         new("Roll out?", ColumnKind.Verdict), new("Planned TPS", ColumnKind.Number), new("Sustained as planned", ColumnKind.Strong),
         new("Model’s error", ColumnKind.Number), new("Recommended TPS", ColumnKind.Strong), new("Finality p95", ColumnKind.Number)],
        [.. view.Scenarios.Select(s => new[]
        {
            s.Label, NumberFormat.Count(s.Nodes), NumberFormat.Number(s.Cores), CapacityTables.Go(s.Decision.Verdict), Planned(s),
            Written(s), Error(s), Recommended(view, s),
            NumberFormat.Milliseconds((Advice.For(view.Study, s)?.Judged ?? s).Capacity.AtSeventyPercent?.Result.Finality.P95),
        })])
    {
        Note = "TPS are transactions per second. Nine in ten measurements should lie within the model’s error. Finality is for the "
            + "recommended design if there is one, at 70 % of its limit."
            + (view is { Scenarios.Count: > 1, Advice: { Step: not null } advice }
                ? $" Only for {advice.Scenario.Label} did the search go beyond settings." : ""),
    };

    /// <summary>The columns of <see cref="Overview"/> that fit a terminal of 80 characters.</summary>
    public static ReportTable Brief(StudyView view) => ReportTable.Of(
        [new("scenario"), new("roll out?"), new("planned", ColumnKind.Number), new("sustained", ColumnKind.Number),
         new("model's error", ColumnKind.Number), new("recommended", ColumnKind.Number)],
        view.Scenarios.Select(s =>
            new[] { s.Label, CapacityTables.Go(s.Decision.Verdict), Planned(s), Written(s), Error(s), Recommended(view, s) }));

    /// <summary>The differences between two scenarios that have the largest effects.</summary>
    public static ReportTable Contrast(ScenarioContrast contrast)
    {
        (string reference, string other) = (ScenarioLabel.Long(contrast.Reference), ScenarioLabel.Long(contrast.Scenario));
        return new("contrast", $"Why {other} differs from {reference}",
            contrast.IsSimulated ? $"Each row is a simulation of {reference} with one setting of {other}"
                : $"Each row is calculated for {reference} with one setting of {other}",
            [new("Change", ColumnKind.Head), new(reference), new(other), new("Throughput", ColumnKind.Strong)],
            [.. contrast.Changes.Select(c => new[] { Key(c.Keys), c.From, c.To, NumberFormat.Change(c.Gain) })])
        {
            Note = (contrast.Changes.Any(c => c.Keys.Contains(Containers))
                    ? "A layout is given as containers × nodes in each, for validators / business nodes / slim nodes. " : "")
                + $"For all differences, run: {ProgramName.Text} compare {contrast.Reference} {contrast.Scenario}",
        };
    }

    /// <summary>What the subject would sustain with other choices.</summary>
    public static ReportTable Cases(StudyView view, ScenarioView subject)
    {
        IReadOnlyList<StudyCase> cases = view.Study.Cases;
        IEnumerable<string> notes =
        [
            Assumptions.Workload(subject.Capacity.Experiment),
            $"To simulate a case of your own, run: {ProgramName.Text} capacity FILE --what-if disk=nvme. You can also ask for cores=8, "
                + "accounts=50M or any scenario key.",
            .. cases.Where(row => row.Remark.Length > 0).Select(CaseWords.Brief),
            subject.Capacity.Tuned is null ? "" : "The best settings are those for the stated case; other cases may have better ones.",
            cases.Any(row => row.Files.Count > 0) ? "The simulated changes are beside this report, as what-if-1.yaml and so on." : "",
        ];
        return new("cases", $"{subject.Label} if your workload or hardware is different",
            "Sustained TPS. A figure with “at most” is only calculated. A simulation often finds less, and seldom a little more",
            [new("Case", ColumnKind.Head), new("As planned", ColumnKind.Strong), new("With the best settings", ColumnKind.Strong)],
            [
                [
                    "No change", CaseWords.WithAge(Written(subject), subject.Capacity),
                    CaseWords.WithAge(Best(subject), subject.Capacity.Tuned?.Judged),
                ],
                .. cases.Select(row => new[] { CaseWords.Label(row), CaseWords.Written(row), CaseWords.Best(row) }),
            ])
        {
            Note = string.Join(' ', notes.Where(note => note.Length > 0)),
        };
    }

    /// <summary>The best settings of each scenario that has some.</summary>
    public static ReportTable Settings(StudyView view) => new("settings", "The best that the same hardware can do",
        "Each load was simulated. The files are beside this report, and have the recommended load",
        [new("Scenario", ColumnKind.Head), new("Highest TPS", ColumnKind.Strong), new("Model’s error", ColumnKind.Number),
         new("Recommended", ColumnKind.Number), new("Finality p95", ColumnKind.Number), new("Settings"), new("What you give up"),
         new("File", ColumnKind.Code)],
        [.. view.Scenarios.Where(s => s.Capacity.Tuned is not null).Select(s => SettingsRow(s, s.Capacity.Tuned!))]);

    /// <summary>What each scenario writes, and how it copes with faults.</summary>
    public static ReportTable Endurance(StudyView view) => new("endurance", "Disks and failures",
        "As planned, at the planned load or else at the highest sustained one. Writes are calculated for one node and one day",
        [new("Scenario", ColumnKind.Head), new("A validator writes", ColumnKind.Number), new("A business node writes", ColumnKind.Number),
         new("An archive grows by", ColumnKind.Number), new("Room on disk"), new("Pause if a container dies", ColumnKind.Number),
         new("Recovers from a restart at", ColumnKind.Number),
         .. HasRetries(view) ? [new TableColumn("Lasting overload by retries")] : Array.Empty<TableColumn>()],
        [.. view.WithKnee.Select(s => EnduranceRow(s, HasRetries(view)))])
    {
        Note = (CreatesRecords(view) ? "Archives and records keep growing. " : "Only archives keep growing. ")
            + "A validator trims its log, and every node overwrites old balances.",
    };

    private static bool CreatesRecords(StudyView view) => view.Scenarios.Any(s => RecordLoad.CreatedBy(s.Capacity.Experiment) > 0);

    private static bool HasRetries(StudyView view) => view.Scenarios.Any(s => s.Capacity.RetryOverload is not null);

    private static string[] SettingsRow(ScenarioView scenario, BestSettings best) =>
    [
        scenario.Label, Best(scenario), scenario.AtBest is { } judged ? Error(judged) : NumberFormat.Nothing, Recommended(best),
        NumberFormat.Milliseconds(best.Finality.P95), $"{CapacityWords.Capital(SettingsWords.Changes(scenario, best))}.",
        SettingsWords.GivesUp(best), best.ScenarioText is null ? "" : SettingsWords.FileOf(scenario.Capacity.Name),
    ];

    private static string[] EnduranceRow(ScenarioView scenario, bool withRetries)
    {
        var writes = DailyWrites.Of(scenario);
        string retries = scenario.Capacity.RetryOverload is { } overload ? CapacityWords.Overload(overload) : NumberFormat.Nothing;
        return
        [
            scenario.Label, Size(writes?.Validator), Size(writes?.Business), Size(writes?.Archive), Room(scenario.Capacity),
            CapacityWords.Gap(scenario.Capacity), Recovering(scenario.Capacity), .. withRetries ? [retries] : Array.Empty<string>(),
        ];
    }

    /// <summary>The load that recovers from a restart.</summary>
    public static string Recovering(ScenarioCapacity? design) => design?.RecoveringTps switch
    {
        null => "not tested",
        > 0 and double tps => NumberFormat.Count(tps),
        _ => "no load",
    };

    /// <summary>The load of a design that has a margin and recovers from a restart.</summary>
    public static string Recommended(BestSettings design) => design.RecommendedTps > 0 ? NumberFormat.Count(design.RecommendedTps) : "none";

    /// <summary>When a disk of a design is full.</summary>
    public static string Room(ScenarioCapacity scenario)
    {
        if (scenario.Horizon is not { Disks: [var fullest, ..] } horizon)
            return NumberFormat.Nothing;
        HorizonEnd[] ends = [.. horizon.Ends.Take(1).Append(horizon.NoRoomForSnapshot).OfType<HorizonEnd>().OrderBy(end => end.Seconds)];
        if (ends.Length > 0)
            return string.Join(' ', ends.Select(end => $"After {NumberFormat.Span(end.Seconds)}, {end.Cause}."));
        string span = NumberFormat.Span(horizon.Horizon.Seconds);
        DiskOutlook? filling = scenario.Experiment.Storage.Retention is not null ? null
            : horizon.Disks.Where(disk => disk is { Size: not null, ArchiveBytes: > 0 }).MinBy(HorizonsUntilFull);
        return filling is not null
            ? $"The disk of {filling.Owner} is full after {NumberFormat.Span(HorizonsUntilFull(filling) * horizon.Horizon.Seconds)}."
            : fullest.Size is null ? $"No size is stated. For {span}, {fullest.Owner} needs {NumberFormat.DiskSize(fullest.Bytes)}."
            : $"No disk fills within {span}.";
    }

    private static double HorizonsUntilFull(DiskOutlook disk) => (disk.Size!.Value - disk.LogBytes - disk.StateBytes) / disk.ArchiveBytes;

    private static string Key(IReadOnlyList<string> keys) => string.Join(" + ", keys.Select(key => key == Containers ? "Layout" : key));

    private static string Planned(ScenarioView scenario) => scenario.Need > 0 ? NumberFormat.Count(scenario.Need) : NumberFormat.Nothing;

    private static string Written(ScenarioView scenario) => scenario.Capacity switch
    {
        { Knee: { } knee } => LoadWords.About(knee.Mid),
        { Outcome: CapacityOutcome.Unbounded } => $"≥ {LoadWords.About(StudyView.Sustained(scenario.Capacity))}",
        _ => CapacityWords.Outcome(scenario.Capacity.Outcome),
    };

    /// <summary>The range of the model's error around a knee.</summary>
    public static string Error(ScenarioView scenario) =>
        scenario.Error is { } range ? LoadWords.Range(range.Low, range.High) : NumberFormat.Nothing;

    private static string Recommended(StudyView view, ScenarioView scenario) =>
        Advice.For(view.Study, scenario) is { } advice ? NumberFormat.Count(advice.Tps) : NumberFormat.Nothing;

    private static string Best(ScenarioView scenario) =>
        scenario.Capacity.Tuned is { } best ? NumberFormat.Count(best.SustainedTps) : NumberFormat.Nothing;

    /// <summary>Bytes on disk, or a dash for none.</summary>
    public static string Size(double? bytes) => bytes > 0 ? NumberFormat.DiskSize(bytes.Value) : NumberFormat.Nothing;
}
