using Aurigraph.Capacity.Accuracy;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>The one caveat of the first screen: how far the figures may be off, and what they assume.</summary>
internal static class Certainty
{
    /// <summary>The sentences for the scenario that the headline is about.</summary>
    public static string Of(StudyView view, ScenarioView scenario)
    {
        string software = view.Caveats.IsOfOtherSoftware ? "These figures are predictions."
            : "These figures are predictions for this project’s own node, not measurements of other software.";
        string[] sentences = [software, Error(scenario.Capacity), Margin(scenario), Assumed(scenario.Capacity.Experiment),
            Peak(scenario.Capacity.Experiment.Workload), BestAssumptions.Of(view)];
        return string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
    }

    private static string Peak(Workload load) => TracePeak.Factor(load) is > 1 and double factor
        ? FormattableString.Invariant($"Loads are means of the trace, and were tested at its peak, which is {factor:0.##} times as high.")
        : "";

    private static string Error(ScenarioCapacity scenario)
    {
        if (scenario.Ledger?.FactorsOf(LedgerMetric.Throughput) is not { } error)
            return "Their error has not been measured for these costs.";
        bool isOutside = scenario.Ledger.Outside(scenario.Experiment, StudyView.Sustained(scenario)) is not null;
        bool isLarge = scenario.Ledger.Range?.IsFarAbove(scenario.Experiment.Deployment.AllNodes.Count()) ?? false;
        string ending = isOutside ? ", but no network like this one has been measured."
            : isLarge ? ". Networks with this many nodes have been measured only in slow motion." : ".";
        return "Tests of small networks suggest that real throughput is "
            + FormattableString.Invariant($"{error.Low:0.##} to {error.High:0.#} times the prediction")
            + ending;
    }

    /// <summary>Whether the error could change the verdict.</summary>
    private static string Margin(ScenarioView scenario)
    {
        if (scenario is not { Likely: { } likely, Need: > 0 and double need })
            return "";
        return likely.High < need ? $"Even at the high end of its likely range, {scenario.Label} misses the planned load as written."
            : likely.Low >= need ? $"Even at the low end of its likely range, {scenario.Label} sustains the planned load."
            : $"The planned load lies within the likely range of {scenario.Label}, so measure before you decide.";
    }

    private static string Assumed(ExperimentDefinition scenario)
    {
        Workload load = scenario.Workload;
        string[] choices =
        [
            .. CoreWords.Of(scenario),
            $"{NumberFormat.Short(load.Accounts.Count)} accounts", $"transactions of {NumberFormat.Bytes(load.MeanSize.Bytes)}",
            scenario.Crypto.Scheme == SignatureScheme.None ? "no signatures" : $"{OrderWords.Scheme(scenario.Crypto.Scheme)} signatures",
            WorkloadWords.Contracts(load), WorkloadWords.Queries(load),
        ];
        string clients = scenario.Costs is not { Node.IsStated: true, Software: null } ? ""
            : load.Protocol == ClientProtocol.Driver ? " Clients use a cheap test protocol; HTTP and gRPC take more CPU time."
            : $" {Text.ClientWords.Of(load)}";
        return $"The figures assume {LoadWords.List(choices)}.{clients}";
    }
}
