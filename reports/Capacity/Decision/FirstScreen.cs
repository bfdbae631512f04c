using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>The sentences that follow the headline, on the page and in a terminal. Each is empty if there is nothing to say.</summary>
/// <param name="Cause">What limits the scenario that the headline is about.</param>
/// <param name="Remedy">What to change on the same hardware.</param>
/// <param name="Conditions">What must be true before a scenario that sustains its load is rolled out.</param>
/// <param name="Hardware">What the planned load takes if that hardware is not enough.</param>
/// <param name="Caveat">How sure all this is.</param>
internal sealed record FirstScreen(string Cause, string Remedy, string Conditions, string Hardware, string Caveat)
{
    /// <summary>The file with the scenario of the remedy; null if there is none.</summary>
    public string? RemedyFile { get; init; }

    /// <summary>What the remedy gives up.</summary>
    public string Price { get; init; } = "";

    /// <summary>The sentences of a study; all empty if it finished no scenario.</summary>
    public static FirstScreen Of(StudyView view)
    {
        if (view.Featured is not { } scenario)
            return new FirstScreen("", "", "", "", "");
        string conditions = scenario switch
        {
            { Decision.Verdict: GoVerdict.GoIf, Need: > 0 } => $"Roll it out only {scenario.Reason}.",
            _ when view.Advice?.Conditions is { } ofAdvice => $"Roll that design out only {ofAdvice}.",
            _ => "",
        };
        string hardware = $"{StepWords.Summary(view)} {OtherHardware.Of(view)}".Trim();
        return new FirstScreen(LimitCause.Of(scenario), RemedyOf(view, scenario), conditions, hardware, Certainty.Of(view, scenario))
        {
            RemedyFile = view.Advice?.File,
            Price = view.Advice?.Price ?? "",
        };
    }

    private static string RemedyOf(StudyView view, ScenarioView scenario)
    {
        if (view.Advice is { } advice)
            return advice.Sentence;
        if (scenario.Capacity.Tuned is { } best)
            return SettingsWords.WithoutRecovery(scenario, best);
        if (!scenario.Capacity.NeedsBetterSettings || view.Study.Partial)
            return "";
        if (scenario.Capacity.IsLimitedByCalls)
        {
            return (scenario.Need < scenario.Capacity.UndecidedUpTo ? "A long run at the planned load may show whether it holds. " : "")
                + "To gain room, make those calls shorter or rarer, or use faster cores. Other settings were not searched; try them with "
                + "--what-if.";
        }
        string? limiting = scenario.Capacity.Limit?.Resources.ElementAtOrDefault(0)?.Resource;
        bool isSigned = scenario.Capacity.Experiment.Crypto.Scheme != SignatureScheme.None;
        string[] keys = [.. scenario.Capacity.Ceilings.Where(c => c.Resource == limiting).SelectMany(c => c.Keys)
            .Where(key => isSigned || !key.Contains("crypto", StringComparison.Ordinal))];
        return "Other numbers of nodes, caches, batches and places for the balances were tried, and none helps."
            + (keys.Length == 0 ? "" : $" The limit depends on {LoadWords.List(keys)}.");
    }
}
