using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>The one caveat of the first screen: how far the figures may be off, and what they assume.</summary>
internal static class Certainty
{
    /// <summary>The sentences for the scenario that the headline is about.</summary>
    public static string Of(StudyView view, ScenarioView scenario)
    {
        string software = view.Caveats.IsOfOtherSoftware ? "These figures are predictions."
            : "These figures are predictions for this tool’s node, which has no Merkle tree of the state, no public key for each account, "
                + "and no fast ML-DSA.";
        string[] sentences = [software, Assumptions.Deciding(view, scenario), Peak(scenario.Capacity.Experiment.Workload),
            Error(scenario.Capacity), Margin(scenario)];
        return string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
    }

    private static string Peak(Workload load) => TracePeak.Factor(load) is > 1 and double factor
        ? FormattableString.Invariant($"Loads are means of the trace, and were tested with its peak of {factor:0.##} times the mean.")
        : "";

    /// <summary>The table has the size of the error. This says what that range does not cover.</summary>
    private static string Error(ScenarioCapacity scenario)
    {
        if (scenario.Ledger?.FactorsOf(LedgerMetric.Throughput) is null)
            return "Their error has not been measured for these costs.";
        if (scenario.Ledger.Outside(scenario.Experiment, StudyView.Sustained(scenario)) is not null)
            return "Their error comes from small networks, and no network like this one has been measured.";
        bool isLarge = scenario.Ledger.Range?.IsFarAbove(scenario.Experiment.Deployment.AllNodes.Count()) ?? false;
        return isLarge ? "Real networks this large were tested only in slow motion." : "";
    }

    /// <summary>Whether the error, or what is unknown about the hardware, could change the verdict.</summary>
    private static string Margin(ScenarioView scenario)
    {
        if (scenario is not { Likely: { } likely, Need: > 0 and double need })
            return "";
        if (likely.Low >= need && AgedLimit.Of(scenario.Capacity) is { Likely: var (low, high) } aged && low < need && need <= high)
            return $"The real limit of {scenario.Label} {aged.When} may be {LoadWords.Range(low, high)}, so measure before you decide.";
        return likely.High < need || likely.Low >= need ? "No likely error changes the verdict."
            : $"The real limit of {scenario.Label} may be {LoadWords.Range(likely.Low, likely.High)}, so measure before you decide.";
    }
}
