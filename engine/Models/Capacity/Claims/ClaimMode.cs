using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Claims;

/// <summary>Removes costs and limits from a scenario, one after another, to show what a claimed rate leaves out: first signatures, network
/// and disk, which benchmarks without a real ledger skip, then the work of the ledger itself.</summary>
public static class ClaimMode
{
    /// <summary>The experiments to try, in order. Each step also keeps the changes of the steps before: unchanged, without signatures,
    /// network limits, disk, applying.</summary>
    /// <param name="experiment">The unchanged experiment.</param>
    public static IReadOnlyList<ClaimModeStep> Ladder(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        ExperimentDefinition unsigned = experiment with
        {
            Crypto = experiment.Crypto with { Scheme = SignatureScheme.None },
            Costs = experiment.Costs with { VerifySignatureNs = 0 },
        };
        ExperimentDefinition unlimited = OnHosts(unsigned with { Network = WithoutLimits(unsigned.Network) }, h => h with { Nic = null });
        ExperimentDefinition diskless = OnHosts(unlimited with
        {
            Storage = unlimited.Storage with { Engine = StateEngine.Memory, Sync = SyncMode.None },
            Costs = unlimited.Costs with { DiskBandwidth = Bandwidth.Unlimited },
        }, h => h with { Disk = null });
        ExperimentDefinition idle = diskless with { Costs = diskless.Costs with { ApplyPerTransactionNs = 0 } };
        return
        [
            new ClaimModeStep("as is", experiment),
            new ClaimModeStep("no signatures, so no signature checks", unsigned),
            new ClaimModeStep("and no bandwidth limits", unlimited),
            new ClaimModeStep("and no disk: state in memory, no waiting for durable writes", diskless),
            new ClaimModeStep("and applying a transaction costs nothing", idle),
        ];
    }

    private static ExperimentDefinition OnHosts(ExperimentDefinition experiment, Func<Host, Host> change) =>
        experiment.Deployment.Hosts.Count == 0 ? experiment
            : experiment with { Deployment = experiment.Deployment with { Hosts = [.. experiment.Deployment.Hosts.Select(change)] } };

    private static NetworkModel WithoutLimits(NetworkModel network) => network with
    {
        Nic = Bandwidth.Unlimited,
        Default = network.Default with { Bandwidth = Bandwidth.Unlimited },
        Local = network.Local with { Bandwidth = Bandwidth.Unlimited },
        Links = [.. network.Links.Select(l => l with { Link = l.Link with { Bandwidth = Bandwidth.Unlimited } })],
    };
}
