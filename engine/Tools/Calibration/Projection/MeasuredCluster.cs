using Aurigraph.Calibration.Calibrating;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Hosts.Links;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Projection;

/// <summary>The hosts of a scenario as they really are, for its projection.</summary>
/// <param name="Hosts">The machines, in the order of the scenario's hosts; at least one.</param>
/// <param name="Links">The ways between them.</param>
public sealed record MeasuredCluster(IReadOnlyList<HostMachine> Hosts, MeasuredLinks Links)
{
    /// <summary>The host of the first validator, and its calibration; null if none was asked for.</summary>
    internal (HostMachine Host, MachineCalibration Calibration)? Calibrated { get; init; }

    /// <summary>Measures the hosts. No node of the scenario runs.</summary>
    /// <exception cref="Testbed.Workers.ClusterException">A host has no worker, or not the right one.</exception>
    /// <exception cref="Aurigraph.Testbed.LiveRunException">A host cannot run its part, or cannot be measured.</exception>
    internal static async Task<MeasuredCluster> OfAsync(
        HostCluster cluster, LoadedScenario scenario, bool calibrates, CancellationToken cancellation)
    {
        ExperimentDefinition experiment = scenario.Experiment;
        var run = new ClusterRun(scenario, experiment);
        await using (run.ConfigureAwait(false))
        {
            await run.OpenAsync(cluster, cancellation).ConfigureAwait(false);
            var measured = new MeasuredCluster([.. run.Sites.All.Select(s => s.Machine)],
                await run.Sites.MeasureLinksAsync(withBandwidth: !experiment.Live.EmulateNetwork, cancellation).ConfigureAwait(false));
            if (!calibrates)
                return measured;
            string? id = experiment.Deployment.Containers.First(c => c.Role == NodeRole.Validator).Host;
            HostSite site = run.Sites.All.First(s => s.Id == (id ?? s.Id));
            return measured with
            {
                Calibrated = (site.Machine,
                    await site.Worker.RunAsync(new CalibrationJob(experiment), cancellation).ConfigureAwait(false)),
            };
        }
    }
}
