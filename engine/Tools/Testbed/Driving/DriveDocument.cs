using System.Text.Json.Nodes;
using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Workloads;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Driving;

/// <summary>Writes drive.json: the measurements of a driver, by its own clock. Existing keys must not be removed or change their
/// meaning.</summary>
public static class DriveDocument
{
    /// <summary>Name of the file.</summary>
    public const string Path = "drive.json";

    /// <summary>The document as text, with a final newline.</summary>
    public static string Text(DriveRequest order, DriverFigures figures, bool partial)
    {
        var document = new JsonObject
        {
            ["schema"] = "aurigraph.sim/drive/1",
            ["scenario"] = order.Scenario.Experiment.Name,
            ["seed"] = order.Scenario.Experiment.Seed,
            ["version"] = ProgramRelease.Version,
            ["commit"] = ProgramRelease.Commit,
            ["partial"] = partial,
            ["driver"] = order.Driver,
            ["targets"] = new JsonArray([.. order.Targets.Select(Target)]),
            ["slowdown"] = order.Experiment.Live.Slowdown,
            ["warmupSeconds"] = order.Experiment.Warmup.Seconds,
            ["windowSeconds"] = figures.WindowSeconds,
            ["offeredTps"] = figures.OfferedTps,
            ["acknowledgedTps"] = figures.AcknowledgedTps,
            ["submitted"] = figures.Submitted,
            ["acknowledged"] = figures.Acknowledged,
            ["refused"] = new JsonObject(figures.Refused.Select(r => KeyValuePair.Create<string, JsonNode?>(r.Key, r.Value))),
            ["unanswered"] = figures.Unanswered,
            ["unsent"] = figures.Unsent,
            ["driverLatenessMs"] = figures.LatenessMs,
            ["finalityMs"] = new JsonObject
            {
                ["count"] = figures.Finality.Count,
                ["mean"] = figures.Finality.Mean,
                ["p50"] = figures.Finality.P50,
                ["p90"] = figures.Finality.P90,
                ["p95"] = figures.Finality.P95,
                ["p99"] = figures.Finality.P99,
                ["p999"] = figures.Finality.P999,
                ["max"] = figures.Finality.Max,
            },
        };
        if (figures.Queries is { } queries)
            document["queries"] = QueryDocument.Of(queries);
        return JsonText.Of(Caveats.OfLive(order.Experiment).AddTo(document));
    }

    private static JsonNode Target(KeyValuePair<NodeId, NodeAddress> target) =>
        new JsonObject { ["node"] = target.Key.ToString(), ["host"] = target.Value.Host, ["port"] = target.Value.Port };
}
