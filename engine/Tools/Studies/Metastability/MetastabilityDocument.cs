using System.Text.Json.Nodes;
using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Reports.Model;
using Aurigraph.Units;

namespace Aurigraph.Studies.Metastability;

/// <summary>Writes the JSON document of <c>metastability --json</c>, with times in milliseconds. Existing keys must not be removed or
/// change their meaning.</summary>
public static class MetastabilityDocument
{
    /// <summary>Returns the document as text, with a final newline.</summary>
    public static string Text(ExperimentDefinition scenario, MetastabilityResult result)
    {
        var document = new JsonObject
        {
            ["safe"] = result.IsSafe,
            ["plannedTps"] = result.PlannedRate,
            ["longest"] = result.Longest.Milliseconds,
            ["within"] = result.Within.Milliseconds,
            ["edges"] = new JsonArray([.. result.Edges.Select(e => new JsonObject
            {
                ["trigger"] = e.Trigger == StormTrigger.Outage ? "outage" : "slow-disks",
                ["tps"] = e.Load,
                ["fatal"] = Time(e.Fatal),
            })]),
            ["remedies"] = new JsonArray([.. result.Remedies.Select(r => new JsonObject
            {
                ["change"] = r.Change,
                ["fatal"] = Time(r.Fatal),
            })]),
        };
        return JsonText.Of(Caveats.Of(scenario).AddTo(document));
    }

    private static JsonValue? Time(Duration? time) => time is { } known ? JsonValue.Create(known.Milliseconds) : null;
}
