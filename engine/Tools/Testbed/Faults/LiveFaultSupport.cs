using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Testbed.Systems;

namespace Aurigraph.Testbed.Faults;

/// <summary>Checks which faults live runs support.</summary>
public static class LiveFaultSupport
{
    /// <summary>Returns a message for each fault of a scenario that live runs do not support; empty if they support all.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="inProcess">Whether all nodes run in one process.</param>
    public static IEnumerable<string> Unsupported(ExperimentDefinition experiment, bool inProcess) =>
        from fault in experiment.Faults
        let reason = OnlyGateway(fault, experiment.Deployment) ?? ReasonAgainst(fault, inProcess)
        where reason is not null
        select $"faults: {fault.Kind} at {fault.At}: {reason}";

    private static string? OnlyGateway(Fault fault, Deployment deployment) => fault.GatewayTargets()
        .Where(target => deployment.GatewayHostsAt(target).Count > 0 && deployment.NodesOf(target).Count == 0)
        .Select(target => $"`{target}` has only a gateway, and a live run has none; simulate this fault, or try it on a rollout")
        .FirstOrDefault();

    private static string? ReasonAgainst(Fault fault, bool inProcess)
    {
        if (fault is PauseFault && inProcess)
            return "nodes that share a process cannot be paused one by one; remove --in-process";
        if (fault is PauseFault && !SystemCalls.Current.CanFreeze)
            return "live runs can pause processes only on Linux and macOS";
        if (fault.ApplierIn(LiveFaultAppliers.Instance) is not null)
            return null;
        if (fault is SlowFault)
            return "the cores of this machine cannot be slowed down for one node; remove `cpu`, and slow down only the `disk`";
        string reason = fault switch
        {
            CrashFault { Upgrades: true } => "all nodes of a live run start from one scenario, so none can be upgraded",
            CrashFault { Repair: not null } => "only a simulation has an operator who repairs data folders",
            CrashFault { Disk: DiskAfterCrash.Restored } => "`disk: restored` matters only before a power failure",
            CrashFault => "`disk: unsynced` needs a power failure, and a killed process loses no write that it has made",
            DiskErrorFault => "`requests: syncs` needs a disk that fails behind the page cache",
            ClockFault => "all nodes use the clock of this machine",
            MemoryFault => "taking memory would disturb all nodes on this machine",
            DuplicateFault => "TCP delivers no message twice",
            _ => "not implemented",
        };
        return $"{reason}; live runs support only {LiveFaultAppliers.Supported}";
    }
}
