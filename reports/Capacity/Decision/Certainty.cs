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
        bool isOther = view.Caveats.IsOfOtherSoftware;
        string[] sentences =
        [
            $"These figures are predictions{(isOther ? "" : " for this tool’s node, not measurements of other software")}.",
            Assumptions.Deciding(view, scenario), Peak(scenario.Capacity.Experiment.Workload),
            isOther ? "" : "The node has no Merkle tree of the state, no public key for each account, and no fast ML-DSA.",
            Untested(scenario.Capacity) ?? SlowMotion(scenario.Capacity), Doubt(scenario) ?? NoDoubt(view, scenario),
        ];
        return string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
    }

    /// <summary>Only the sentences that could change a decision; empty if there are none.</summary>
    public static string Warnings(ScenarioView scenario) => $"{Untested(scenario.Capacity)} {Doubt(scenario)}".Trim();

    private static string Peak(Workload load) => TracePeak.Factor(load) is > 1 and double factor
        ? FormattableString.Invariant($"Loads are means of the trace, and were tested with its peak of {factor:0.##} times the mean.")
        : "";

    /// <summary>The table has the size of the error. This says if that range does not apply; null if it does.</summary>
    private static string? Untested(ScenarioCapacity scenario) =>
        scenario.Ledger?.FactorsOf(LedgerMetric.Throughput) is null ? "The error has not been measured for these costs."
        : scenario.Ledger.Outside(scenario.Experiment, StudyView.Sustained(scenario)) is null ? null
        : "The error comes from small networks, and no network like this one has been measured.";

    private static string SlowMotion(ScenarioCapacity scenario) =>
        scenario.Ledger?.Range?.IsFarAbove(scenario.Experiment.Deployment.AllNodes.Count()) == true
            ? "Real networks this large were tested only in slow motion." : "";

    /// <summary>Says that the error, or what is unknown about the hardware, could change the verdict; null if it could not.</summary>
    private static string? Doubt(ScenarioView scenario)
    {
        if (scenario is not { Likely: { } likely, Need: > 0 and double need })
            return null;
        if (likely.Low >= need && AgedLimit.Of(scenario.Capacity) is { Likely: var (low, high) } aged && low < need && need <= high)
            return $"The real limit of {scenario.Label} {aged.When} may be {LoadWords.Range(low, high)}, so measure before you decide.";
        return likely.High < need || likely.Low >= need ? null
            : $"The real limit of {scenario.Label} may be {LoadWords.Range(likely.Low, likely.High)}, so measure before you decide.";
    }

    /// <summary>A recommended design has its own conditions, which this would seem to contradict.</summary>
    private static string NoDoubt(StudyView view, ScenarioView scenario) =>
        view.Advice is null && scenario is { Likely: not null, Need: > 0 } ? "No likely error changes the verdict." : "";
}
