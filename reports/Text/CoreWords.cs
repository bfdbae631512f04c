using System.Text.RegularExpressions;
using Aurigraph.Experiment;

namespace Aurigraph.Reports.Text;

/// <summary>Says which processor a projection assumes.</summary>
internal static partial class CoreWords
{
    /// <summary>The <see cref="Assumed"/> cores; empty unless the costs describe this project's node.</summary>
    public static IEnumerable<string> Of(ExperimentDefinition scenario) =>
        scenario.Costs is { Node.IsStated: true, Software: null } ? [Assumed(scenario)] : [];

    /// <summary>Such as "the cores of an AMD EPYC". A cost table is named only if it does not state its processor.</summary>
    public static string Assumed(ExperimentDefinition scenario)
    {
        (double speed, double ofSignatures, _) = scenario.Machine;
        string scaled = (speed, ofSignatures) is (1, 1) ? ""
            : FormattableString.Invariant($" at {speed:0.##} times their speed ({ofSignatures:0.##} for signatures)");
        return $"the cores of {Processor(scenario.Costs) ?? Table(scenario.Costs)}{scaled}";
    }

    /// <summary>Such as "the cost table skylake-2ghz".</summary>
    public static string Table(CostTable costs) => costs.Name == "inline" ? "the scenario’s cost table" : $"the cost table {costs.Name}";

    /// <summary>The costs of other software are stated on top of a table whose machine they were not measured on.</summary>
    private static string? Processor(CostTable costs)
    {
        if (costs.Software is not null || CalibratedMachine().Match(costs.Machine ?? "") is not { Success: true } machine)
            return null;
        string name = machine.Groups["processor"].Value.Replace("(R)", "", StringComparison.Ordinal)
            .Replace("(TM)", "", StringComparison.Ordinal);
        return $"{("AEIOU".Contains(char.ToUpperInvariant(machine.Groups["processor"].Value[0])) ? "an" : "a")} {name}";
    }

    /// <summary>The key <c>machine</c> as <c>calibrate</c> writes it: the cores, the processor, the system and the runtime.</summary>
    [GeneratedRegex(@"^\d+ cores, (?<processor>[^,]+)", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex CalibratedMachine();
}
