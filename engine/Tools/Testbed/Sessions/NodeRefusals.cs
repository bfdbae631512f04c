using Aurigraph.Scenarios;

namespace Aurigraph.Testbed.Sessions;

/// <summary>Finds what <c>node</c> would refuse in a valid scenario. Secrets and certificates are not read: they are on the machines of the
/// nodes.</summary>
public static class NodeRefusals
{
    /// <summary>One warning for each cause. Empty for a scenario that sets no connections in <c>live</c>, which is not meant for
    /// <c>node</c>, and for one with errors.</summary>
    public static IEnumerable<ScenarioWarning> Of(ScenarioReading reading)
    {
        if (reading is not { LeavesPortsOpen: false, Experiment: { } experiment })
            return [];
        return LiveSupport.OfNodes(experiment).Prepend(experiment.Live.ExposureOf("nodes")).OfType<string>()
            .Select(cause => new ScenarioWarning("live.node-refuses", $"`node` refuses this scenario: {cause.TrimEnd('.')}."));
    }
}
