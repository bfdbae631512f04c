using Aurigraph.Experiment;
using Aurigraph.Scenarios.Advice;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios;

/// <summary>Finds settings that are valid but probably unwise.</summary>
internal static class ScenarioWarnings
{
    /// <summary>All warnings about an experiment, the most serious kinds first.</summary>
    public static IReadOnlyList<ScenarioWarning> Of(ExperimentDefinition experiment, KeyValues root)
    {
        WarningList warnings = new();
        MemoryAdvice.Give(experiment, warnings);
        ApplicationAdvice.Give(experiment, root, warnings);
        CostAdvice.Give(experiment, root, warnings);
        HostAdvice.Give(experiment, warnings);
        ServiceAdvice.Give(experiment, warnings);
        TimingAdvice.Give(experiment, warnings);
        NetworkAdvice.Give(experiment, warnings);
        ObserverAdvice.Give(root, warnings);
        LoadAdvice.Give(experiment, root, warnings);
        FaultAdvice.Give(experiment, warnings);
        warnings.When(experiment.Live.ProtocolVersion < PeerVersions.Oldest, "scenario.old-protocol",
            $"This release no longer speaks protocol version {experiment.Live.ProtocolVersion}, so simulations use version " +
            $"{PeerVersions.Oldest}, and real nodes refuse to start. Remove `live.protocolVersion`.");
        return warnings.Warnings;
    }
}
