using System.Text.Json.Nodes;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity;
using Aurigraph.Reports.Capacity.Document;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Thresholds;

namespace Aurigraph.Reports.Checks;

/// <summary>The conditions of a capacity study: the verdict on each scenario, and the horizon and figures that the user requires.</summary>
public static class StudyConditions
{
    /// <summary>The name of the condition that a scenario sustains its planned load.</summary>
    public const string Verdict = "verdict";

    /// <summary>Returns the conditions of each scenario, the verdict first.</summary>
    /// <param name="study">The study.</param>
    /// <param name="requirements">Limits on metrics of <see cref="MetricTable.OfStudy"/>, with their whole paths.</param>
    public static IReadOnlyList<CheckedCondition> Of(CapacityStudy study, IReadOnlyList<Threshold> requirements)
    {
        ArgumentNullException.ThrowIfNull(study);
        ArgumentNullException.ThrowIfNull(requirements);
        var documents = ((JsonArray)CapacityDocument.Build(study)["scenarios"]!).OfType<JsonObject>()
            .ToDictionary(s => (string)s["scenario"]!, StringComparer.Ordinal);
        return
        [
            .. StudyView.Of(study, CapacityReportOptions.Default).Scenarios.SelectMany(s => (CheckedCondition[])
            [
                new(s.Capacity.Name, Verdict, s.Decision.Verdict != GoVerdict.No, Sentence(s)),
                .. study.RequiresHorizon && s.Capacity.Horizon is { } horizon
                    ? [new(s.Capacity.Name, "horizon", horizon.Holds, $"It {horizon.Sentence}.")] : Array.Empty<CheckedCondition>(),
                .. requirements.Select(r => Judge(s.Capacity.Name, documents[s.Capacity.Name], r)),
            ]),
        ];
    }

    private static string Sentence(ScenarioView scenario) =>
        $"{(scenario.Decision.Verdict == GoVerdict.No ? "No" : "Go")}: {scenario.Reason}.";

    private static CheckedCondition Judge(string scenario, JsonObject document, Threshold requirement)
    {
        double? actual = MetricLookup.At(document, requirement.Metric).Actual;
        // Without a knee, the search ended at its highest rate, which is then a lower bound.
        bool isBound = actual is null && requirement.Metric.StartsWith("kneeTps.", StringComparison.Ordinal);
        if (isBound)
            actual = MetricLookup.At(document, "highestSustainedTps").Actual;
        if (actual is not { } known)
            return new(scenario, requirement.Expression, false, $"{scenario} has no such figure: {Why(document)}.");
        bool holds = ThresholdEvaluator.Holds(known, requirement) && !(isBound && requirement.Comparison is not (">" or ">="));
        return new(scenario, requirement.Expression, holds,
            $"Found {(isBound ? "at least " : "")}{MetricText.Format(requirement.Metric, known)}.");
    }

    private static string Why(JsonObject document) =>
        (string?)document["remark"] is { Length: > 0 } remark ? remark : "nothing was measured";
}
