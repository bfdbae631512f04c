using System.Text.Json.Nodes;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Summary;

namespace Aurigraph.Reports.Capacity.Document;

/// <summary>The part of capacity.json on the live runs of a study.</summary>
internal static class ConfirmationDocument
{
    public static JsonArray Of(CapacityStudy study) =>
    [
        .. from scenario in study.Scenarios
           let confirmation = scenario.Confirmation
           where confirmation is not null
           select (JsonNode)new JsonObject
           {
               ["scenario"] = scenario.Name,
               ["confirms"] = confirmation.Confirms,
               ["obstacle"] = confirmation.Obstacle,
               ["overload"] = Of(confirmation.Overload),
               ["steady"] = Of(confirmation.Steady),
           },
    ];

    private static JsonObject? Of(ConfirmingRun? run) => run is null ? null : new()
    {
        ["slowdown"] = run.Slowdown,
        ["seconds"] = run.Seconds,
        ["nodes"] = run.Nodes,
        ["youngStore"] = run.HasYoungStore,
        ["kneeShare"] = run.KneeShare,
        ["machineSpeed"] = run.MachineSpeed,
        ["offeredTps"] = run.OfferedTps,
        ["committedTps"] = run.CommittedTps,
        ["rejectedShare"] = run.RejectedShare,
        ["sustained"] = run.IsSustained,
        ["blindTps"] = run.BlindTps,
        ["projectedTps"] = run.ProjectedTps,
        ["bottleneck"] = SummaryDocument.Of(run.Bottleneck),
        ["projectedBottleneck"] = SummaryDocument.Of(run.ProjectedBottleneck),
        ["sameBottleneck"] = run.HasSameBottleneck,
        ["notEnforced"] = new JsonArray([.. run.Gaps.Select(gap => JsonValue.Create(gap))]),
    };
}
