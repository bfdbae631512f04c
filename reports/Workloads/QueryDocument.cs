using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports.Summary;

namespace Aurigraph.Reports.Workloads;

/// <summary>Builds the group <c>queries</c> of summary.json and drive.json.</summary>
public static class QueryDocument
{
    /// <summary>The group. Times are in milliseconds.</summary>
    public static JsonObject Of(QueryFigures queries)
    {
        ArgumentNullException.ThrowIfNull(queries);
        JsonObject latency = SummaryDocument.Of(queries.Latency);
        latency["isAtLeast"] = new JsonArray([.. queries.Latency.AtLeast.Select(name => JsonValue.Create(name))]);
        return new JsonObject
        {
            ["offeredPerSecond"] = queries.OfferedPerSecond,
            ["answeredPerSecond"] = queries.AnsweredPerSecond,
            ["answeredShare"] = queries.AnsweredShare,
            ["refused"] = queries.Refused,
            ["unanswered"] = queries.Latency.Unfinished,
            ["latency"] = latency,
            ["staleness"] = SummaryDocument.Of(queries.Staleness),
        };
    }
}
