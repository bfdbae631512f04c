using Aurigraph.Capacity.Planning;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>What a study recommends: one of its scenarios, or else a design on other hardware.</summary>
internal static class Recommendation
{
    /// <summary>The scenario of the recommended design, beside the report.</summary>
    public const string FileName = "recommended.yaml";

    /// <summary>Whether a study recommends anything: it is complete, and its subject plans a load.</summary>
    public static bool IsMade(StudyView view) => !view.Study.Partial && view.Subject is { Need: > 0 };

    /// <summary>The best of the scenarios that sustain the load of the subject: a go before a go if, then the cheapest. Null if none
    /// does.</summary>
    public static ScenarioView? Chosen(StudyView view) => view.Scenarios.Where(s => s.Capacity.Sustains(view.Subject!.Need))
        .OrderBy(s => s.Decision.Verdict).ThenBy(s => PriceTable.Reference.Of(s.Capacity.Experiment)).FirstOrDefault();

    /// <summary>The design that the search found, for the planned load or for the highest that can be reached; null if there is
    /// none.</summary>
    public static Plan? DesignOf(StudyView view) => view.Study.Search?.Order?.Design ?? view.Study.Search?.Nearest;
}
