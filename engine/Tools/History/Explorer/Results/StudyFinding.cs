using System.Text.Json.Nodes;

namespace Aurigraph.History.Explorer.Results;

/// <summary>The verdict of a capacity study, and the figures of the scenario that the verdict is about.</summary>
/// <param name="Verdict">The headline of its report.</param>
/// <param name="Scenario">Name of that scenario.</param>
/// <param name="PlannedTps">Its planned load, transactions per second; 0 if it plans none.</param>
/// <param name="SustainedTps">Its highest sustained load, transactions per second; 0 if it sustains none.</param>
/// <param name="FinalityP95">95th percentile of its finality at 70 % of that load, ms; null without a load.</param>
internal sealed record StudyFinding(string Verdict, string Scenario, double PlannedTps, double SustainedTps, double? FinalityP95)
{
    /// <summary>Reads the finding from capacity.json; null if the study finished no scenario.</summary>
    /// <exception cref="InvalidOperationException">A field has another type than in a study.</exception>
    public static StudyFinding? Of(JsonObject study)
    {
        JsonObject[] scenarios = [.. study["scenarios"]?.AsArray().OfType<JsonObject>() ?? []];
        string? recommended = (string?)study["recommendation"]?["scenario"];
        JsonObject? featured = scenarios.FirstOrDefault(s => (string?)s["scenario"] == recommended)
            ?? scenarios.Where(s => s["kneeTps"] is not null).MaxBy(s => s["claims"]?.AsArray().Count ?? 0)
            ?? scenarios.MaxBy(SustainedBy);
        return featured is null ? null : new StudyFinding((string?)study["verdict"]?["sentence"] ?? "", (string?)featured["scenario"] ?? "",
            (double?)featured["plannedTps"] ?? 0, SustainedBy(featured), (double?)featured["finality"]?["at70"]?["p95"]);
    }

    /// <summary>Studies of early releases have only the knee.</summary>
    private static double SustainedBy(JsonObject scenario) =>
        (double?)(scenario["highestSustainedTps"] ?? scenario["kneeTps"]?["mid"]) ?? 0;
}
