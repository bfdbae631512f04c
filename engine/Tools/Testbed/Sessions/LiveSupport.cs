using Aurigraph.Experiment;
using Aurigraph.Live.Network;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Transactions;
using Aurigraph.Testbed.Emulation;
using Aurigraph.Testbed.Faults;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Sessions;

/// <summary>Checks that live runs support a scenario, before anything starts.</summary>
public static class LiveSupport
{
    private const long MaxAccounts = 100_000_000;

    /// <summary>Without whole checkpoints, a node that holds its accounts in memory also receives their snapshot there.</summary>
    private const long SnapshotBytesMax = 1_000_000_000;

    /// <summary>Returns an error for each kind of container that cannot run within its memory limit.</summary>
    public static IEnumerable<string> MemoryShortages(ExperimentDefinition experiment) => experiment.Deployment.Containers
        .DistinctBy(c => (c.Role, c.Nodes.Count, c.Memory, c.FixedMemory))
        .Select(c => ProcessBudget.Shortage(experiment, c))
        .OfType<string>();

    /// <summary>Returns an error for each setting that a live run does not support.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="inProcess">Whether all nodes run in one process.</param>
    public static IEnumerable<string> Faults(ExperimentDefinition experiment, bool inProcess)
    {
        if (inProcess && experiment.Live.CoreShare < 1)
            yield return "live.coreShare: containers cannot be limited when all nodes run in one process; remove --in-process, or use 1";
        if (inProcess && experiment.Live.EmulateHardware)
            yield return "live.emulateHardware: containers cannot be limited when all nodes run in one process; remove --in-process";
        if (experiment.Live.HardwareSlowdown > EmulatedCores.SlowdownMax)
            yield return $"live.slowdown: the kernel cannot slow a core more than {EmulatedCores.SlowdownMax} times; use a smaller factor";
        IEnumerable<string> ofFaults = LiveFaultSupport.Unsupported(experiment, inProcess);
        foreach (string error in OfNodes(experiment).Concat(OfPayers(experiment)).Concat(ofFaults))
            yield return error;
    }

    /// <summary>Returns an error for each setting that a node cannot run with. The load and the faults do not concern it.</summary>
    public static IEnumerable<string> OfNodes(ExperimentDefinition experiment)
    {
        if (experiment.Workload.TransactionSize.Bytes < Transfer.MinSize)
            yield return $"workload.transactionSize: {experiment.Workload.TransactionSize} cannot hold a transfer; " +
                $"live runs need at least {Transfer.MinSize}B";
        if (experiment.Workload.Accounts.Count > MaxAccounts)
            yield return $"workload.accounts.count: {experiment.Workload.Accounts.Count} balances do not fit into the memory and " +
                $"snapshots of a node; live runs support at most {MaxAccounts}";
        else if (experiment.Storage is { State: StateMode.Memory, Engine: not StateEngine.Memory, WritesWholeCheckpoints: false } storage
            && experiment.Workload.Accounts.Count * storage.UsedAccountBytes > SnapshotBytesMax)
            yield return $"storage.state: a node cannot receive a snapshot of over {SnapshotBytesMax / storage.UsedAccountBytes} accounts "
                + "in memory; set `storage.checkpointInterval`, for example to 30s, or use `disk`";
        if (experiment.Workload.UsesTls && experiment.Live.Certificates is null)
            yield return "workload.client.tls: nodes need a certificate for that; set `live.certificates`, or remove the key";
        if (experiment.Live.ProtocolVersion is { } held and < PeerVersions.Oldest)
            yield return $"live.protocolVersion: this release no longer speaks version {held}; remove the key. If a network is held at " +
                "that version, first follow \"From an older protocol version\" in docs/operating/upgrades.md";
        if (!experiment.Consensus.Protocol.ToleratesFailures && experiment.FirstMembers.Skip(1).Any())
            yield return $"consensus.protocol: `{experiment.Consensus.Protocol.Name}` loses acknowledged transactions if one " +
                "validator loses its disk; live runs need another protocol, or a single validator";
    }

    /// <summary>Returns an error if the secret of the accounts cannot be used on this machine. Even a digest needs it.</summary>
    public static IEnumerable<string> OfAccountSecret(ExperimentDefinition experiment)
    {
        try
        {
            _ = AccountKeys.FingerprintOf(experiment);
            return [];
        }
        catch (ClusterSecretException refusal)
        {
            return [$"live.accountSecret: {refusal.Message}"];
        }
    }

    /// <summary>Returns an error for each setting of the load that the hosts of a cluster do not support. Each has a driver of its own, for
    /// its own nodes.</summary>
    public static IEnumerable<string> OnCluster(ExperimentDefinition experiment)
    {
        if (experiment.Live.EmulateHardware)
            yield return "live.emulateHardware: the hosts of a cluster are the hardware; remove --emulate-hardware or --cluster";
        if (experiment.Workload.ToLeader)
            yield return "workload.submitTo: each host of a cluster loads its own nodes; use `validator`, or run without --cluster";
        if (experiment.Workload.Operations is not null)
            yield return "workload.operations: the hosts of a cluster do not share one history; use `none`, or run without --cluster";
    }

    /// <summary>Returns an error for each setting of the load that cannot be sent to nodes which already run.</summary>
    public static IEnumerable<string> OfRunningNodes(ExperimentDefinition experiment)
    {
        if (experiment.Workload.Operations is not null)
            yield return "workload.operations: their history must begin with an empty store; use `none`, or `run --live`";
    }

    /// <summary>Returns an error if the load driver cannot give each admitting node payers of its own, which ordered nonces need.</summary>
    private static IEnumerable<string> OfPayers(ExperimentDefinition experiment)
    {
        int lanes = experiment.Deployment.Nodes(experiment.Workload.SubmitTo).Count();
        if (experiment.Storage.Nonces == NonceRule.Ordered && experiment.Workload.Accounts.Count < lanes)
            yield return $"workload.accounts.count: the load driver gives each admitting node payers of its own; use at least {lanes}";
    }
}
