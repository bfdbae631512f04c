using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Wording;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>What the figures "at best" assume although the user did not ask for it.</summary>
internal static class BestAssumptions
{
    /// <summary>The values of <c>machine</c> in the reference cost tables. Any other table was measured where its user chose.</summary>
    private static readonly string[] ReferenceMachine =
    [
        "2 cores, AMD EPYC (the costs of the node are converted from an Intel Xeon)",
        "2 cores, AMD EPYC, Debian GNU/Linux 12 (bookworm), .NET 10.0.12",
    ];

    /// <summary>One sentence; empty if the study has no such figure, or if they assume nothing more.</summary>
    public static string Of(StudyView view)
    {
        ScenarioView[] tuned = [.. view.Scenarios.Where(scenario => scenario.Capacity.Tuned is not null)];
        string[] assumed =
        [
            .. Where(HasFastCores, "a fast processor (AMD EPYC)"),
            .. Where(best => !best.Storage.IsOnDisk, "accounts of 8 bytes in memory"),
        ];
        return assumed.Length == 0 ? "" : $"The figures “at best” assume {string.Join(" and ", assumed)}.";

        IEnumerable<string> Where(Func<ExperimentDefinition, bool> applies, string assumption)
        {
            string[] labels = [.. tuned.Where(scenario => applies(scenario.Capacity.Tuned!.Experiment)).Select(scenario => scenario.Label)];
            if (labels.Length > 0)
                yield return labels.Length == tuned.Length ? assumption : $"{assumption} for {LoadWords.List(labels)}";
        }
    }

    private static bool HasFastCores(ExperimentDefinition best) => best.Machine.CoreSpeed >= 1
        && best.Costs is { Software: null, Machine: { } machine } && ReferenceMachine.Contains(machine, StringComparer.Ordinal);
}
