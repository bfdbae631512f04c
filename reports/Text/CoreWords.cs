using Aurigraph.Experiment;

namespace Aurigraph.Reports.Text;

/// <summary>Says which processor a projection assumes.</summary>
internal static class CoreWords
{
    /// <summary>Such as "the cores of the cost table skylake-2ghz"; empty unless the costs describe this project's node.</summary>
    public static IEnumerable<string> Of(ExperimentDefinition scenario)
    {
        if (scenario.Costs is not { Node.IsStated: true, Software: null })
            return [];
        (double speed, double ofSignatures, _) = scenario.Machine;
        string scaled = (speed, ofSignatures) is (1, 1) ? ""
            : FormattableString.Invariant($" at {speed:0.##} times their speed ({ofSignatures:0.##} for signatures)");
        string table = scenario.Costs.Name == "inline" ? "the scenario’s cost table" : $"the cost table {scenario.Costs.Name}";
        return [$"the cores of {table}{scaled}"];
    }
}
