using Aurigraph.Reports.Accuracy;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Reports.Model;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Page;

/// <summary>The evidence for a capacity report.</summary>
internal static class TrustFacts
{
    private const int InputsMax = 3;

    public static IReadOnlyList<Fact> Of(StudyView view)
    {
        CapacityReportOptions options = view.Options;
        List<string> tables = [.. view.Study.Scenarios.Select(s => s.Experiment.Costs.Name).Distinct(StringComparer.Ordinal)];
        return
        [
            new("Laws passed", options.Laws ?? "not run here"),
            new("Cost table", options.CostTable ?? $"{string.Join(", ", tables)}; age not stated"),
            new("Machine factors", options.MachineFactors ?? "in the cost table"),
            new("Your last live comparison", options.Live is { } live ? LiveWords.Worst(live) : "none found"),
            new("Seeds", CapacityWords.Seeds(view.Study.Seeds)),
            new("Trace hash", view.Study.TraceHash.Length > 0 ? view.Study.TraceHash : "none") { IsCode = true },
            new("Most uncertain inputs", MostUncertain(view)),
            new("Made with", $"{view.Study.Version} on {NumberFormat.Plural(view.Study.Environment.Cores, "core")}"),
            .. view.Study.Scenarios.Select(s => s.Ledger).FirstOrDefault(l => l is not null) is { } ledger
                ? [new("Error without a pilot", LedgerWords.Errors(ledger)) { IsWide = true }] : Array.Empty<Fact>(),
            new("Replay", view.Study.ReplayCommand) { IsCode = true, IsWide = true },
            new("Not modelled", NotModelled(view)) { IsWide = true },
        ];
    }

    /// <summary>What the model leaves out, one sentence each.</summary>
    public static IReadOnlyList<string> Omissions(StudyView view) => view.Options.Omissions ?? ModelOmissions.Simulation;

    // Shows only the first word of each sentence, which names the subject. The full sentences are at the end of the page.
    private static string NotModelled(StudyView view)
    {
        List<string> names = [.. Omissions(view).Select(o => o.Split(':')[0].Trim()).Where(n => n.Length is > 1 and <= 24)
            .Select(n => char.IsAsciiLetterUpper(n[1]) ? n : n.ToLowerInvariant())];
        return names.Count == 0 ? $"{NumberFormat.Plural(Omissions(view).Count, "thing")}, see the end of the page"
            : $"parts of {string.Join(", ", names)}; see the end of the page";
    }

    private static string MostUncertain(StudyView view)
    {
        if (view.Subject is not { Capacity.Inputs: { Count: > 0 } inputs })
            return "not tested";
        return string.Join("; ", inputs.Take(InputsMax).Select(i => CapacityWords.Input(i.Input, i.Owner)
            + (i.Span.Length > 0 ? $", {i.Span}" : $" ± {NumberFormat.Percent(i.Uncertainty)}")));
    }
}
