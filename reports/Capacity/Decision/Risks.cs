using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Wording;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>Orders the assumptions of a study by how far the highest load falls if one of them is wrong.</summary>
internal static class Risks
{
    private const int ShownMax = 4;

    /// <summary>A case that keeps more than this share of the load changes no decision.</summary>
    private const double KeptMax = 0.8;

    /// <summary>The usual cases that are worst for the design that the first screen recommends, with its highest load in each. Cases that
    /// do not fit have a load of 0 and come last, because more memory mends them.</summary>
    public static IReadOnlyList<Risk> Of(StudyView view)
    {
        if (view.Featured is not { } featured || featured != view.Subject)
            return [];
        double limit = view.Advice?.Design.SustainedTps ?? StudyView.Sustained(featured.Capacity);
        IEnumerable<(StudyCase Row, double? Tps)> cases = view.Advice is null ? view.Study.Cases.Select(row => (row, row.Tps))
            : view.Study.AdvisedCases.Select(row => (row, row.BestTps));
        return
        [
            .. cases.Where(one => one.Row is { IsAsked: false, AsDocumented: null } && one.Tps < KeptMax * limit)
                .OrderBy(one => one.Tps > 0 ? one.Tps : double.MaxValue).Take(ShownMax)
                .Select(one => new Risk(CapacityWords.Capital(one.Row.Change), one.Tps!.Value)),
        ];
    }

    /// <summary>The owners of the catalog's options run LevelDB, whereas their scenarios have RocksDB. Returns the load with their store
    /// in brackets, after a space; empty for other scenarios.</summary>
    public static string WithOwnersStore(StudyView view) => view.Documented is not null
        && view.Study.Cases.FirstOrDefault(row => row is { IsAsked: false, Engine: StateEngine.LevelDb }) is { Tps: > 0 } found
            ? $" ({CaseWords.Written(found)} with LevelDB)" : "";
}

/// <summary>A case that lowers the highest load.</summary>
/// <param name="Change">What differs, as the subject of a sentence.</param>
/// <param name="Tps">The most that is then sustained, transactions per second; 0 if the design no longer fits its memory.</param>
internal sealed record Risk(string Change, double Tps)
{
    /// <summary>The case as a sentence.</summary>
    public string Sentence => Tps > 0 ? $"{Change} would allow {LoadWords.AtMost(Tps)} TPS." : $"{Change} would not fit into memory.";
}
