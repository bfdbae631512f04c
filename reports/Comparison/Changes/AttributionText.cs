using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Text;
using Aurigraph.Reports.Thresholds;
using Aurigraph.Units;

namespace Aurigraph.Reports.Comparison.Changes;

/// <summary>What each change gave, in sentences and rows.</summary>
internal static class AttributionText
{
    /// <summary>An effect below this share of its figure makes no headline.</summary>
    private const double Negligible = 0.01;

    public static string Headline(ChangeAttribution of)
    {
        string unsafely = of.Violations is [var first, ..] ? $"Safety was violated by {first.TrimEnd('.')}. " : "";
        if (of.Changes.Count == 0)
            return $"{unsafely}{of.NameA} and {of.NameB} differ in no key that a run uses.{Overload(of)}";
        IEnumerable<string> totals = AttributedFigure.All.Where(f => f.Between(of.A, of.B) is not null).Select(f =>
            $"{f.Name} {NumberFormat.Range(MetricText.Format(f.Metric, f.Mean(of.A)), MetricText.Format(f.Metric, f.Mean(of.B)))}");
        int idle = of.Changes.Count(c => c.HasNoEffect);
        string none = idle == 0 ? "" : of.Changes.Count == 1 ? " The one change has no effect."
            : $" {NumberFormat.Word(idle)} of {NumberFormat.WordInside(of.Changes.Count)} changes "
                + $"{(idle == 1 ? "has" : "have")} no effect.";
        return $"{unsafely}From {of.NameA} to {of.NameB}: {string.Join(", ", totals)}.{Loads(of)}{Overload(of)}{Largest(of)}{none}";
    }

    /// <summary>The rows of the table: name, values, and a cell for each figure.</summary>
    public static IEnumerable<string[]> Rows(ChangeAttribution of)
    {
        static string[] Row(string name, string values, Func<AttributedFigure, string?> cell) =>
            [name, values, .. AttributedFigure.All.Select(f => cell(f) ?? NumberFormat.Nothing)];
        yield return Row(of.NameA, "", f => MetricText.Format(f.Metric, f.Mean(of.A)));
        foreach (TriedChange change in of.Ranked)
        {
            yield return Row(change.Name, $"{change.From} → {change.To}", f => change.HasNoEffect ? "no effect"
                : f.Between(change.Before, change.After)?.Text(f.Metric));
        }
        if (of.Changes.Count > 1)
            yield return Row("interaction", "", f => of.Interaction(f)?.Text(f.Metric));
        yield return Row(of.NameB, "", f => MetricText.Format(f.Metric, f.Mean(of.B)));
    }

    /// <summary>Sentences on how to read the table.</summary>
    public static IEnumerable<string> Notes(ChangeAttribution of)
    {
        if (of.Changes.Count > 1)
            yield return $"Each row is {of.NameA} with one change. Interaction is what the changes give only together.";
        if (of.Changes.Any(c => c.Keys.Contains("deployment.containers")))
            yield return "deployment.containers is the shape: containers × nodes in each. A slash separates the roles.";
        foreach (TriedChange change in of.Changes.Where(c => c.Needs.Count > 0))
            yield return $"{change.Name} cannot run alone, so it is tried after {string.Join(" and ", change.Needs)}.";
        yield return of.Seeds.Count == 1 ? "The noise is unknown with one seed; add --seeds 3."
            : $"± is the 95 % interval over {of.Seeds.Count} seeds; an effect within it may be chance.";
        if (of.Changes.Any(c => c.HasNoEffect))
            yield return "No effect: the same trace and figures with every seed.";
        if (of.Tried.Any(t => t.Runs.Any(r => r.P95 is null)))
            yield return $"{NumberFormat.Nothing}: too much was not final at the end. To compare finality, --set a lower load.";
    }

    private static string Loads(ChangeAttribution of) =>
        of.Changes.SelectMany(c => c.Keys).Any(key => key.StartsWith("workload.stages", StringComparison.Ordinal))
            ? " They offer different loads; to compare what they can carry, --set the same workload.stages for both." : "";

    private static string Overload(ChangeAttribution of) => string.Concat(of.Tried
        .Select(t => (t.Name, Word: t.Runs.Select(r => r.Shortfall?.Word).FirstOrDefault(w => w is not null)))
        .Where(t => t.Word is not null).GroupBy(t => t.Word!, t => t.Name).Select(same =>
        {
            int count = same.Count(), all = of.Tried.Count;
            string which = count == all ? "All runs" : count == 1 ? $"The runs of {same.First()}" : $"Runs of {count} of {all} scenarios";
            return same.Key == Shortfall.Overloaded
                ? $" {which} are overloaded: their throughput is what they can commit, and their finality is the length of a queue."
                : $" {which} have a problem: {same.Key}.";
        }));

    private static string Largest(ChangeAttribution of)
    {
        if (of.Changes.Count < 2)
            return "";
        AttributedFigure? figure = AttributedFigure.All.FirstOrDefault(f => of.Changes.Any(c => of.Weight(c, f) >= Negligible));
        if (figure is null)
            return " No single change has a clear effect of 1 % or more.";
        TriedChange largest = of.Changes.MaxBy(c => of.Weight(c, figure))!;
        PairedDifference effect = figure.Between(largest.Before, largest.After)!;
        string together = of.Interaction(figure) is { IsClear: true } joint && Math.Abs(joint.Mean) > Math.Abs(effect.Mean)
            ? $" Together, the changes give another {joint.Signed(figure.Metric)}." : "";
        return $" The largest effect on {figure.Name} is that of {largest.Name}: {effect.Signed(figure.Metric)}.{together}";
    }
}
