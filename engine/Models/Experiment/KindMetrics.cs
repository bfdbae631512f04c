using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The metrics of one kind of transaction, such as <c>kinds.swap.finality.p95</c>. Their names depend on the scenario, so
/// <see cref="MetricTable.All"/> does not list them.</summary>
public static class KindMetrics
{
    /// <summary>Followed by the name of a kind, a full stop and a figure.</summary>
    public const string Prefix = "kinds.";

    private const string Throughput = "committedTps";

    /// <summary>The kind that a metric names; null if it is not the metric of a kind.</summary>
    public static string? KindOf(string metric) => Split(metric)?.Kind;

    /// <summary>Says that a metric names an unknown kind and what to do, without a full stop; null if it names a known kind or
    /// none.</summary>
    /// <param name="metric">Any metric.</param>
    /// <param name="kinds">The names of the kinds of the load; empty if it has no mix.</param>
    public static string? UnknownKind(string metric, IReadOnlyList<string> kinds) => KindOf(metric) switch
    {
        { } kind when kinds.Count == 0 => $"`{kind}` is not a kind of this load, which has no mix; add it to `workload.mix`",
        { } kind when !kinds.Contains(kind) => $"`{kind}` is not a kind of this load; use one of its kinds: {NearestName.List(kinds)}",
        _ => null,
    };

    /// <summary>The same for each condition that names a kind which a load does not have.</summary>
    public static IEnumerable<string> UnknownKinds(IEnumerable<Threshold> conditions, Workload workload) =>
        conditions.Select(c => UnknownKind(c.Metric, [.. workload.Mix?.Kinds.Select(kind => kind.Name) ?? []])).OfType<string>();

    /// <summary>Finds the metric, whether or not its kind exists; null if the text has another form.</summary>
    internal static Metric? Find(string text) => Split(text)?.Figure switch
    {
        Throughput => new Metric(text, MetricUnit.Rate, MetricScope.Run),
        { } figure when MetricTable.All.FirstOrDefault(m => m.Path == figure) is { } ofAll => ofAll with { Path = text },
        _ => null,
    };

    private static (string Kind, string Figure)? Split(string text)
    {
        int dot = text.EndsWith("." + Throughput, StringComparison.Ordinal)
            ? text.LastIndexOf('.')
            : Math.Max(text.LastIndexOf(".finality.", StringComparison.Ordinal), text.LastIndexOf(".outcomes.", StringComparison.Ordinal));
        return text.StartsWith(Prefix, StringComparison.Ordinal) && dot > Prefix.Length
            ? (text[Prefix.Length..dot], text[(dot + 1)..]) : null;
    }
}
