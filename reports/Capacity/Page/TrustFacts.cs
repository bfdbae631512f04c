using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>The evidence for a capacity report.</summary>
internal static class TrustFacts
{
    private const string AlikeClients =
        ". For throughput, only the designs with clients like yours count, if there are enough, so the manual’s mean can differ";

    public static IReadOnlyList<Fact> Of(StudyView view)
    {
        CapacityReportOptions options = view.Options;
        List<string> tables = [.. view.Study.Scenarios.Select(s => s.Experiment.Costs.Name).Distinct(StringComparer.Ordinal)];
        return
        [
            new("Cost table", options.CostTable ?? $"{string.Join(", ", tables)}; age not stated"),
            new("Machine factors", options.MachineFactors ?? "in the cost table"),
            .. options.Live is { } live ? [new("Your last live comparison", LiveWords.Worst(live))] : Array.Empty<Fact>(),
            new("Seeds", CapacityWords.Seeds(view.Study.Seeds)),
            new("Trace hash", view.Study.TraceHash.Length > 0 ? view.Study.TraceHash : "none") { IsCode = true },
            new("Made with", $"{view.Study.Version} on {NumberFormat.Plural(view.Study.Environment.Cores, "core")}"),
            .. view.Study.Scenarios.Select(s => s.Ledger).FirstOrDefault(l => l is not null) is { } ledger
                ? [new("Mean error of predictions", LedgerWords.Errors(ledger) + AlikeClients) { IsWide = true }] : Array.Empty<Fact>(),
            new("Replay", view.Study.ReplayCommand) { IsCode = true, IsWide = true },
        ];
    }

    /// <summary>What the model leaves out, one sentence each.</summary>
    public static IReadOnlyList<string> Omissions(StudyView view) => view.Options.Omissions ?? ModelOmissions.Simulation;
}
