using Aurigraph.Experiment;

namespace Aurigraph.Reports.Text;

/// <summary>The name of an experiment's system in sentences.</summary>
internal static class SystemName
{
    /// <summary>The name of the scenario, or "Option B" for option-b and "The baseline" for baseline. The name of the deployment would
    /// mislead, because other settings on the same hardware can sustain a very different load.</summary>
    public static string Of(ExperimentDefinition experiment)
    {
        string name = experiment.Name;
        if (name.StartsWith("option-", StringComparison.Ordinal) && name.Length == 8)
            return "Option " + char.ToUpperInvariant(name[^1]);
        return name == "baseline" ? "The baseline" : name;
    }
}
