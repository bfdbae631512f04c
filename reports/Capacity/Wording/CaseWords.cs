using Aurigraph.Capacity.Study;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>Puts the cases of a study into words.</summary>
internal static class CaseWords
{
    /// <summary>The name of a row. A question keeps its spelling, so that it can be copied.</summary>
    public static string Label(StudyCase row) => row.IsAsked ? PrintableText.Of(row.Change) : CapacityWords.Capital(row.Change);

    /// <summary>The load as written.</summary>
    public static string Written(StudyCase row) => Load(row, row.Tps);

    /// <summary>The load with the best settings. One that was confirmed is already rounded down.</summary>
    public static string Best(StudyCase row) =>
        row is { IsSimulated: true, BestTps: > 0 and double confirmed } ? NumberFormat.Count(confirmed) : Load(row, row.BestTps);

    /// <summary>A whole row as a sentence.</summary>
    public static string Sentence(StudyCase row)
    {
        List<string> parts = [];
        if (row.Tps is { } written)
            parts.Add($"{Written(row)}{(written > 0 ? " TPS" : "")} as written");
        if (row.BestTps is { } best)
            parts.Add($"{Best(row)}{(best > 0 ? " TPS" : "")} with the best settings");
        if (row.Remark.Length > 0)
            parts.Add(PrintableText.Of(row.Remark).TrimEnd('.'));
        return $"{Label(row)}: {string.Join("; ", parts)}{(row.Remark.EndsWith('?') ? "" : ".")}";
    }

    private static string Load(StudyCase row, double? tps) => tps switch
    {
        null => NumberFormat.Nothing,
        > 0 => row.IsSimulated ? LoadWords.About(tps.Value) : LoadWords.AtMost(tps.Value),
        _ => "does not fit",
    };
}
