using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Reports.Thresholds;

/// <summary>Finds values in summary.json. <see cref="MetricTable"/> reads the names of metrics.</summary>
internal static class MetricLookup
{
    /// <summary>Returns the value of the metric, or what is wrong with its name.</summary>
    public static MetricValue Find(JsonObject summary, string name)
    {
        if (MetricTable.Find(name) is not { } metric)
            return MetricValue.Unknown(MetricTable.Fault(name) + ".");
        if (KindMetrics.UnknownKind(name, [.. (summary["kinds"] as JsonObject ?? []).Select(kind => kind.Key)]) is { } unknown)
            return MetricValue.Unknown(unknown + ".");
        return metric.Aggregate is { } aggregate ? OverItems(summary, name, metric, aggregate) : At(summary, metric.Metric.Path);
    }

    /// <summary>Returns the number at a path; without a number if the document does not have it.</summary>
    public static MetricValue At(JsonObject document, string path)
    {
        // The name of a kind may contain full stops.
        string[] names = KindMetrics.KindOf(path) is { } kind
            ? ["kinds", kind, .. path[(KindMetrics.Prefix.Length + kind.Length + 1)..].Split('.')] : path.Split('.');
        JsonObject? parent = document;
        foreach (string name in names[..^1])
            parent = parent?[name] as JsonObject;
        JsonNode? node = parent?[names[^1]];
        // Reasons without rejections are not listed.
        if (node is null && parent is not null && path.StartsWith(MetricTable.RejectionPrefix, StringComparison.Ordinal))
            return MetricValue.Of(path, 0);
        MetricValue value = node is JsonObject rate
            ? MetricValue.OfRate(path, Number(rate["estimate"]), Number(rate["low"]), Number(rate["high"]))
            : MetricValue.Of(path, Number(node));
        bool isListed = parent?["isAtLeast"] is JsonArray bounds && bounds.Any(b => (string?)b == names[^1]);
        // These times leave out the transactions that still waited, as the mean of finality does.
        bool omitsWaiting = names is ["intervals" or "phases", _, not "count"] && value.Actual is not null
            && Number((document["finality"] as JsonObject)?["notFinal"]) > 0;
        return value with { IsAtLeast = isListed || omitsWaiting };
    }

    /// <summary>The paths of all numbers and nulls of a document outside lists. A rate with an interval is included as a whole and with its
    /// parts.</summary>
    public static IEnumerable<string> Paths(JsonObject document)
    {
        foreach ((string name, JsonNode? node) in document)
        {
            if (node is null || node.GetValueKind() == JsonValueKind.Number || (node as JsonObject)?.ContainsKey("estimate") == true)
                yield return name;
            if (node is not JsonObject child)
                continue;
            foreach (string path in Paths(child))
                yield return $"{name}.{path}";
        }
    }

    /// <summary>Reads a number; null when the node is not a number.</summary>
    public static double? Number(JsonNode? node) => node is JsonValue value && value.GetValueKind() == JsonValueKind.Number
        ? double.Parse(value.ToJsonString(), CultureInfo.InvariantCulture)
        : null;

    private static MetricValue OverItems(JsonObject summary, string name, MetricReference metric, MetricAggregate aggregate)
    {
        // A run without hosts does not have this list.
        JsonArray items = summary[MetricTable.NameOf(metric.Metric.Scope) + "s"] as JsonArray ?? [];
        MetricValue[] measured =
        [
            .. items.OfType<JsonObject>()
                .Where(i => metric.Role is not { } role || ((string)i["id"]!).StartsWith(Prefix(role), StringComparison.Ordinal))
                .Select(i => At(i, metric.Metric.Path))
                .Where(v => v.Actual is not null),
        ];
        return measured.Length == 0 ? MetricValue.Of(name, null)
            : MetricValue.Of(name, Aggregate(aggregate, [.. measured.Select(v => v.Actual!.Value)]))
                with { IsAtLeast = measured.Any(v => v.IsAtLeast) };
    }

    private static string Prefix(NodeRole role) => role switch
    {
        NodeRole.Validator => "validator-",
        NodeRole.Business => "business-",
        _ => "slim-",
    };

    private static double Aggregate(MetricAggregate aggregate, double[] values) => aggregate switch
    {
        MetricAggregate.Min => values.Min(),
        MetricAggregate.Max => values.Max(),
        MetricAggregate.Sum => values.Sum(),
        _ => values.Sum() / values.Length,
    };
}
