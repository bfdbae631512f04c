using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Testbed.Sessions;

/// <summary>Finds what <c>node</c> would refuse in a valid scenario. Secrets and certificates are not read: they are on the machines of the
/// nodes.</summary>
public static class NodeRefusals
{
    /// <summary>One warning for each cause, except too little memory, of which the reading warns itself. Empty for a scenario with errors,
    /// and for one that describes other software and sets no connections in <c>live</c>.</summary>
    public static IEnumerable<ScenarioWarning> Of(ScenarioReading reading)
    {
        if (reading.Experiment is not { } experiment || (reading.LeavesPortsOpen && experiment.Costs.Software is not null))
            return [];
        return LiveSupport.OfNodes(experiment).Prepend(experiment.Live.ExposureOf("nodes")).OfType<string>()
            .Select(cause => new ScenarioWarning("live.node-refuses", $"{Refused(cause)}."));
    }

    /// <summary>One clause for each limit of a node that a design exceeds. Its exposure is left out, because a rollout writes a secret.
    /// </summary>
    public static IEnumerable<string> Limits(ExperimentDefinition design) =>
        LiveSupport.OfNodes(design).Concat(LiveSupport.MemoryShortages(design)).Select(Refused);

    private static string Refused(string cause) => $"`node` refuses this scenario: {cause.TrimEnd('.')}";
}
