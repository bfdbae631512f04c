using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>Puts the cases of a study into words.</summary>
internal static class CaseWords
{
    /// <summary>The name of a row. A question keeps its spelling, so that it can be copied.</summary>
    public static string Label(StudyCase row) => row.IsAsked ? PrintableText.Of(row.Change) : CapacityWords.Capital(row.Change);

    /// <summary>The load as planned.</summary>
    public static string Written(StudyCase row, string unit = "") => WithAge(Load(row, row.Tps, unit), row.Written, unit);

    /// <summary>The load with the best settings. One that was confirmed is already rounded down.</summary>
    public static string Best(StudyCase row, string unit = "") => WithAge(
        row is { IsSimulated: true, BestTps: > 0 and double tps } ? NumberFormat.Count(tps) + unit : Load(row, row.BestTps, unit),
        row.Best, unit);

    /// <summary>Puts the load at the horizon before the load at the start, if the state of a design grows and that lowers it.</summary>
    public static string WithAge(string atStart, ScenarioCapacity? design, string unit = "") =>
        design is null || AgedLimit.Of(design) is not { } aged ? atStart
            : $"{(aged.Tps > 0 ? LoadWords.About(aged.Tps) + unit : "no load")} {aged.When} and {atStart} at first";

    /// <summary>The loads of a row, and its remark, as a sentence.</summary>
    public static string Brief(StudyCase row) => Loads(row, _ => "");

    /// <summary>A whole row: its loads with their finality, memory and limit, what it changes, and its warnings.</summary>
    public static string Sentence(StudyCase row) => string.Join(' ', [Answer(row), .. Notes(row)]);

    /// <summary>The loads of a row with their finality, memory and limit, as a sentence.</summary>
    public static string Answer(StudyCase row) => Loads(row, Figures);

    /// <summary>What a row changes, and its warnings.</summary>
    public static IEnumerable<string> Notes(StudyCase row)
    {
        string[] changes = row.Changes switch
        {
            null => [],
            [] => ["The scenario already has that, so nothing changes."],
            var some => [$"This changes {LoadWords.List([.. some], "and")}."],
        };
        return changes.Concat(row.Warnings).Select(text => PrintableText.Of(text));
    }

    private static string Loads(StudyCase row, Func<ScenarioCapacity?, string> figures)
    {
        static string Comma(ScenarioCapacity? design) => design is null || AgedLimit.Of(design) is null ? "" : ",";
        List<string> parts = [];
        if (row.Tps is not null)
            parts.Add($"{Written(row, " TPS")}{Comma(row.Written)} as planned{figures(row.Written)}");
        if (row.BestTps is not null)
            parts.Add($"{Best(row, " TPS")}{Comma(row.Best)} with the best settings{figures(row.Best)}");
        if (row.Remark.Length > 0)
            parts.Add(PrintableText.Of(row.Remark).TrimEnd('.'));
        return $"{Label(row)}: {string.Join("; ", parts)}{(row.Remark.EndsWith('?') ? "" : ".")}";
    }

    /// <summary>Finality and memory are those at 70 % of the highest load, as everywhere in a report.</summary>
    private static string Figures(ScenarioCapacity? design)
    {
        if (design is not { AtSeventyPercent: { } usual, Limit: { } limit })
            return "";
        RoleMemory fullest = usual.MemoryByRole(design.Experiment.Deployment).MaxBy(memory => (double)memory.Peak / memory.Limit)!;
        string limited = limit.Kind == LimitKind.Unproven ? "no single limit" : $"limited by {CapacityWords.Limit(limit)}";
        return $" ({limited}; at 70 % of that load, p95 {NumberFormat.Milliseconds(usual.Result.Finality.P95)} and "
            + $"memory {NumberFormat.BytesOf(fullest.Peak, fullest.Limit)})";
    }

    private static string Load(StudyCase row, double? tps, string unit) => tps switch
    {
        null => NumberFormat.Nothing,
        > 0 => (row.IsSimulated ? LoadWords.About(tps.Value) : LoadWords.AtMost(tps.Value)) + unit,
        _ => "does not fit",
    };
}
