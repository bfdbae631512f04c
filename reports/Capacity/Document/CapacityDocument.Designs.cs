using System.Text.Json.Nodes;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Decision;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Tables;
using Aurigraph.Reports.Capacity.Wording;
using static Aurigraph.Reports.Summary.JsonParts;

namespace Aurigraph.Reports.Capacity.Document;

/// <summary>The designs that come from a scenario: its best settings, the steps after them, and its cases.</summary>
public static partial class CapacityDocument
{
    private static JsonObject Of(BestSettings best, ScenarioView scenario, string file) => new()
    {
        ["sustainedTps"] = Number(best.SustainedTps),
        ["ceilingTps"] = Number(best.CeilingTps),
        ["likelyTps"] = Of(best.Likely),
        ["finalityP95"] = Number(best.Finality.P95),
        ["changes"] = List(best.Changes, c => JsonValue.Create(c.Setting)),
        ["givesUp"] = List(best.GivesUp, g => JsonValue.Create(g)),
        ["file"] = best.ScenarioText is null ? null : file,
        ["judged"] = Judged(best.Judged, scenario),
    };

    private static JsonObject Of(StepToTarget step, ScenarioView subject) => new()
    {
        ["kind"] = step.Kind.ToString().ToLowerInvariant(),
        ["design"] = Of(step.Design, subject, StepWords.FileOf(step)),
    };

    private static JsonObject Of(StudyCase row, ScenarioView subject) => new()
    {
        ["change"] = row.Change,
        ["tps"] = Number(row.Tps),
        ["bestSettingsTps"] = Number(row.BestTps),
        ["simulated"] = row.IsSimulated,
        ["remark"] = row.Remark,
        ["changes"] = List(row.Changes ?? [], change => JsonValue.Create(change)),
        ["warnings"] = List(row.Warnings, warning => JsonValue.Create(warning)),
        ["file"] = row.Files is [var file, ..] ? file.Name : null,
        ["judged"] = Judged(row.Written, subject),
        ["bestSettingsJudged"] = Judged(row.Best, subject),
    };

    private static JsonObject? Judged(ScenarioCapacity? design, ScenarioView scenario)
    {
        if (design is null)
            return null;
        ScenarioView view = scenario.Of(design);
        return new JsonObject
        {
            ["rollOut"] = CapacityTables.Go(view.Decision.Verdict),
            ["reason"] = view.Reason,
            ["recoveringTps"] = Number(design.RecoveringTps),
            ["limit"] = design.Limit is null ? null : CapacityFindings.FirstLimit(view),
            ["finalityP95"] = Number(design.AtSeventyPercent?.Result.Finality.P95),
            ["tpsAtHorizon"] = Number(AgedLimit.Of(design)?.Tps),
            ["memoryPeak"] = Number(view.Fullest?.Peak),
            ["memoryLimit"] = Number(view.Fullest?.Limit),
            ["archiveBytesPerDay"] = Number(DailyWrites.Of(view)?.Archive),
            ["horizon"] = design.Horizon?.Sentence,
        };
    }
}
