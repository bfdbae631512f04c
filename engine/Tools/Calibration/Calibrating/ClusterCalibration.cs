using Aurigraph.Experiment;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Hosts.Links;

namespace Aurigraph.Calibration.Calibrating;

/// <summary>Measures the hosts of a cluster, and the ways between them.</summary>
/// <param name="Hosts">The hosts; at least one.</param>
/// <param name="Links">The ways between them.</param>
public sealed record ClusterCalibration(IReadOnlyList<CalibratedHost> Hosts, MeasuredLinks Links)
{
    /// <summary>The host with the slowest cores. A scenario has one cost table, and this one does not flatter.</summary>
    public CalibratedHost Slowest => Hosts.MinBy(h => h.Speed.CoreSpeed)!;

    /// <summary>Measures the ways one at a time, and then all machines at once. Hosts that are one machine are measured once.</summary>
    /// <param name="cluster">The coordinator.</param>
    /// <param name="ids">The hosts; null for those that join one soon after the other.</param>
    /// <param name="isQuick">Whether only the speed of the machines is measured, and no costs.</param>
    /// <param name="cancellation">Cancels the calibration.</param>
    /// <exception cref="Testbed.Workers.ClusterException">A host has no worker, or not the right one.</exception>
    /// <exception cref="Aurigraph.Testbed.LiveRunException">A host cannot be measured.</exception>
    public static async Task<ClusterCalibration> RunAsync(
        HostCluster cluster, IReadOnlyList<string>? ids, bool isQuick, CancellationToken cancellation)
    {
        var sites = new HostSites();
        await using (sites.ConfigureAwait(false))
        {
            foreach (JoinedHost worker in await cluster.AwaitAsync(ids, cancellation).ConfigureAwait(false))
                await sites.OpenAsync(worker, new HostRequest.Open(null, LiveSettings.PortsPerNode, []), cancellation)
                    .ConfigureAwait(false);
            MeasuredLinks links = await sites.MeasureLinksAsync(withBandwidth: true, cancellation).ConfigureAwait(false);
            CalibratedHost[] machines = await Task.WhenAll(sites.All.DistinctBy(s => s.Machine.Hardware).Select(async site =>
                new CalibratedHost(site.Machine,
                    await site.Worker.RunAsync(new ComparisonJob(), cancellation).ConfigureAwait(false),
                    isQuick ? null : await site.Worker.RunAsync(new CalibrationJob(null), cancellation).ConfigureAwait(false))))
                .ConfigureAwait(false);
            return new ClusterCalibration(
                [.. sites.All.Select(s => machines.First(m => m.Machine.Hardware == s.Machine.Hardware) with { Machine = s.Machine })],
                links);
        }
    }
}

/// <summary>A measured host.</summary>
/// <param name="Machine">Its machine.</param>
/// <param name="Speed">How it compares with the machine of the reference costs.</param>
/// <param name="Costs">Its costs; null if they were not measured.</param>
public sealed record CalibratedHost(HostMachine Machine, MeasuredMachine Speed, MachineCalibration? Costs);
