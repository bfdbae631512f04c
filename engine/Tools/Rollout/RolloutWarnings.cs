using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Hosts;
using Aurigraph.Rollout.Services;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Rollout;

/// <summary>What a scenario asks for and its rollout does not give.</summary>
public static class RolloutWarnings
{
    /// <summary>One text with cause and remedy for each such setting.</summary>
    /// <exception cref="RolloutException">The experiment cannot be rolled out.</exception>
    public static IReadOnlyList<string> Of(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        return
        [
            .. NodeRefusals.Limits(experiment).Select(refusal => $"{refusal}."),
            .. OfGateways(experiment), .. OfDisks(experiment.Deployment), .. OfRoom(experiment), .. OfKernel(experiment),
            .. OfServers(new ServicePlan(experiment), experiment.Live.Services), .. OfRecords(experiment),
        ];
    }

    /// <summary>What a rollout leaves open beyond loopback; null if nothing. It comes before everything else that is said about the
    /// rollout.</summary>
    /// <param name="experiment">The experiment as it is rolled out.</param>
    public static string? ExposureOf(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        if (!AddressPlan.IsBeyondLoopback(experiment.Deployment))
            return null;
        LiveServices services = new ServicePlan(experiment).Settings(s => experiment.Deployment.Hosts.First(h => h.Id == s.Host).Address!);
        var exposure = NetworkExposure.Of(experiment with { Live = experiment.Live with { Listen = "0.0.0.0", Services = services } });
        return exposure?.Refusal is null ? exposure?.Warning
            : $"{exposure.Warning} Nodes start like this only if their ledger exists. For a new ledger, roll out into a new folder, "
                + "from a scenario without `live.secret`.";
    }

    private static IEnumerable<string> OfDisks(Deployment deployment)
    {
        // The start script of a host checks its disks and volumes, but not the parts that containers have of them.
        bool hasScripts = deployment.Hosts.Any(h => h.Address is not null);
        List<string> sized = hasScripts ? [.. deployment.Containers.Where(c => c.DiskSize is not null).Select(c => c.Id)]
            : [.. DiskFootprint.Disks(deployment).Where(d => d.Size is not null).Select(d => d.Owner)];
        if (sized.Count > 0)
            yield return $"disk.size is not enforced: the nodes of {FirstOf(sized)} may fill the whole disk. " +
                "For a limit, put their data on a file system of that size.";
        List<string> unplaced = [.. deployment.Hosts.Where(h => h is { Address: not null, Disk.Size: not null })
            .SelectMany(h => DataDisk.Of(deployment, h)).Where(d => d.Path is null).Select(d => $"host {d.Host}")];
        if (unplaced.Count > 0)
            yield return $"No dataPath is set for {FirstOf(unplaced)}, so data goes under {DataDisk.SystemPath}, usually on the system " +
                "disk. start.sh refuses that disk if it is much smaller than disk.size. Mount the ordered disk, and write its folder " +
                "as deployment.hosts[].dataPath.";
    }

    private static IEnumerable<string> OfRoom(ExperimentDefinition experiment)
    {
        var contents = new DiskContents(experiment);
        return experiment.Deployment.Hosts.Where(h => h.Address is not null).SelectMany(h => DataDisk.Of(experiment.Deployment, h))
            .Select(contents.Shortage).OfType<string>();
    }

    private static IEnumerable<string> OfRecords(ExperimentDefinition experiment)
    {
        long records = experiment.Workload.Accounts.Records;
        if (experiment.OwnApplication() is { } own && experiment.RecordLimits().HasRecords && records > 0)
            yield return $"A new ledger asks {own.Name} to set up {Counted.Of(records, "record")}. If these are made up for tests, set " +
                "workload.records.existing: 0 before the first start. Never change that key for a ledger that exists.";
    }

    private static IEnumerable<string> OfKernel(ExperimentDefinition experiment) => TcpBuffers.Of(experiment) is { } buffers
        ? [$"{buffers.Advice} The settings are in {KernelSettings.Path}, and README.md says how to install them."] : [];

    private static string FirstOf(List<string> owners) =>
        owners[0] + (owners.Count > 1 ? $" and {Counted.Of(owners.Count - 1, "other")}" : "");

    private static IEnumerable<string> OfGateways(ExperimentDefinition experiment)
    {
        if (!ClientTls.IsUsed(experiment) && PlacedGateway.Of(experiment).Any(g => g.IsOpen && !NodeAddress.IsLoopback(g.Address)))
            yield return "Clients may send the token in plain text, where whoever reads that network can take it. "
                + "docs/operating/deploying.md says how to move them to TLS, and then set `live.access: closed`.";
        if (ClientTls.IsUsed(experiment) && experiment.Workload is { UsesTls: false, Protocol: not ClientProtocol.Driver })
            yield return "Clients must use TLS, but simulations of this scenario leave out what that costs. "
                + "Set workload.client.tls: true, and check that the design still carries its load.";
    }

    private static IEnumerable<string> OfServers(ServicePlan plan, LiveServices stated)
    {
        if (plan.Exporter is null && (stated.Postgres is not null || plan.Started.Any(s => s.IsPostgres)))
            yield return "No node exports to PostgreSQL. Add a slim node that receives bodies (follow: full).";
        foreach (StartedService small in plan.Started.Where(s => s.Memory < s.LeastMemory))
            yield return $"{small.Title} will probably be killed at its limit of {NumberFormat.Bytes(small.Memory.Bytes)}. " +
                $"Reserve at least {NumberFormat.Megabytes(small.LeastMemory.Bytes)} in deployment.infrastructure.";
        (StartedService Kind, NodeAddress? At)[] named =
        [
            (StartedService.Postgres, stated.Postgres?.Address), (StartedService.Redis, stated.Redis?.Address),
            (StartedService.Jaeger, stated.Jaeger),
        ];
        foreach ((StartedService kind, NodeAddress? at) in named)
        {
            // The scenario of a rollout names the servers that the rollout starts.
            if (at is null || plan.Started.Any(s => s.Name == kind.Name && at == new NodeAddress(s.Name, s.Port)))
                continue;
            if (plan.Started.Any(s => s.Name == kind.Name))
                yield return $"live.{kind.Name}.at is replaced, because the rollout starts {kind.Title} for its reservation. " +
                    "To use your own server, rename or remove the reservation in deployment.infrastructure.";
            else if (NodeAddress.IsLoopback(at.Host))
                yield return $"live.{kind.Name}.at is a loopback address, so each node looks for {kind.Title} in its own container or " +
                    "on its own host. Write an address that all nodes reach.";
        }
    }
}
