using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Reports.Text;
using Aurigraph.Units;

namespace Aurigraph.Reports.Causes;

/// <summary>Causes that the scenario injects. Their remedies change the network's response where a setting can, because the fault is
/// usually what the user wants to study.</summary>
internal sealed class FaultCauses(Evidence run)
{
    private const string Failover = "workload.client.failover=true";

    private static readonly string[] Cuts = [Fault.NameOf(typeof(IsolateFault)), Fault.NameOf(typeof(PartitionFault))];

    private static readonly Duration QuickRestart = Duration.FromMilliseconds(500);

    private Duration FailoverDelay => GatewayChecks.FailoverDelay * run.Experiment.Live.Slowdown;

    private bool RepeatsAlready => run.Experiment.Workload is { Resends: true } or { Retry: not null };

    /// <summary>A fault as the start of a sentence.</summary>
    public static string Named(FaultSpan fault) => $"A fault at {NumberFormat.Seconds(fault.StartMs / 1e3)} ({fault.Text})";

    /// <summary>Why safety was violated, if the scenario asks for more than a protocol can give; otherwise null.</summary>
    public Diagnosis? OfViolation()
    {
        if (QuorumWipe.Of(run.Experiment) is { } wipe)
        {
            return Evidence.Found(CauseKinds.QuorumWiped,
                "A committed transaction is stored on a quorum of disks. With those disks gone, the validators start a new history.",
                "Place the validators so that one failure cannot destroy the disks of a quorum. To test a power cut, keep the disks.",
                run.ListsFaults ? wipe.Faults.Select(position => $"faults[{position}].disk=kept") : []);
        }
        bool losesWrites = run.Experiment.Faults.Any(fault => fault is CrashFault { Disk: DiskAfterCrash.Unsynced });
        return losesWrites && run.Experiment.Storage.Sync == SyncMode.None
            ? Evidence.Found(CauseKinds.Unsynced, "The validators acknowledged writes that they had not synced, and a crash lost those.",
                "Sync each write before it is acknowledged.", "storage.sync=batch")
            : null;
    }

    /// <summary>For clients that found their node down.</summary>
    public Diagnosis NodeDown()
    {
        NodeRole role = run.Experiment.Workload.SubmitTo;
        NodeId[] admitting = [.. run.Deployment.Nodes(role)];
        const string Cause = "The clients of a node that is down cannot submit their transactions.";
        bool isLong = run.Result.Faults.Any(f => f.Nodes.Intersect(admitting).Any() && OutlastsFailover(f)
            && (admitting.Length == 1 || admitting.Except(f.Nodes).Any()));
        bool canTurnAtOnce = admitting.Length > 1 && run.Result.Faults.All(f => admitting.Except(f.Nodes).Any())
            && !run.Experiment.Faults.OfType<CrashFault>().Any(crash => run.Deployment.Containers.Any(crash.TakesMachineOf));
        if (!(isLong || canTurnAtOnce) || (admitting.Length > 1 && run.Experiment.Workload.FailsOver))
        {
            return Evidence.Found(CauseKinds.NodeDown,
                $"{Cause} A load balancer needs another node, and {NumberFormat.Span(FailoverDelay.Seconds)} to notice a failed machine.",
                RepeatsAlready ? "Restart the node sooner."
                    : "Restart the node sooner, or let clients try again with `workload.retry`.", Restarts());
        }
        if (admitting.Length > 1)
            return Evidence.Found(CauseKinds.NodeDown, Cause, "Let clients turn to another node, as behind a load balancer.", Failover);
        return Evidence.Found(CauseKinds.NodeDown, $"{Cause} No other node admits transactions.",
            "Add a second admitting node, and let clients turn to it.",
            [.. run.Overrides(design => design.Shaped(role, now => (2, now.Nodes))), Failover]);
    }

    /// <summary>For clients that found their gateway stopped or cut off.</summary>
    public Diagnosis GatewayDown()
    {
        string cause = $"Clients could not submit their transactions through {LossCause.Gateways(run.Result)}.";
        string[] restarts = [.. Restarts(crash => crash.GatewayHostsIn(run.Deployment).Count > 0)];
        if (run.Result.LostGateways.Count == run.Deployment.GatewayHosts.Count)
        {
            return Evidence.Found(CauseKinds.GatewayDown, $"{cause} The deployment has no other gateway.",
                "Bring the gateway back sooner. To go on without it, place another in a site that the fault does not hit, and set "
                    + "`workload.client.failover`.", restarts);
        }
        Duration delay = GatewayChecks.SwitchDelay * run.Experiment.Live.Slowdown;
        double leftSeconds = run.Experiment.LoadTime.Seconds - run.Result.LostGateways[0].Seconds;
        bool isLong = leftSeconds > 1.5 * delay.Seconds && run.Experiment.Faults
            .Any(fault => fault.GatewayHostsIn(run.Deployment).Count > 0 && !(fault.Length <= delay * 1.5));
        return isLong && !run.Experiment.Workload.FailsOver
            ? Evidence.Found(CauseKinds.GatewayDown, cause, "Let clients turn to another gateway.", Failover)
            : Evidence.Found(CauseKinds.GatewayDown, $"{cause} They need {NumberFormat.Span(delay.Seconds)} to turn to another gateway.",
                $"Bring the gateway back sooner{(RepeatsAlready ? "" : ", or let clients try again with `workload.retry`")}.", restarts);
    }

    /// <summary>For a fault that left no leader with a quorum.</summary>
    public Diagnosis NoQuorum(FaultSpan fault)
    {
        int voters = run.Experiment.FirstVoters.Count();
        return Evidence.Found(CauseKinds.NoQuorum,
            $"{Named(fault)} left no quorum: a commit needs {run.Experiment.Consensus.Quorum.Size(voters)} of "
                + $"{NumberFormat.Plural(voters, "validator")}.",
            "Bring the validators back sooner, or add validators in places that the fault does not hit.", Restarts());
    }

    /// <summary>For a fault that cost throughput while a quorum was left.</summary>
    public Diagnosis Of(FaultSpan fault)
    {
        NodeId[] admitting = [.. run.Deployment.Nodes(run.Experiment.Workload.SubmitTo)];
        NodeId[] cutOff = [.. admitting.Where(fault.Nodes.Contains)];
        if (!Cuts.Contains(fault.Kind) || cutOff.Length == 0)
            return Plain(fault, "held up the transactions");
        // In a partition, the named nodes may be those that still have their quorum.
        bool canTurn = fault.Kind == Cuts[0] && cutOff.Length < admitting.Length && cutOff[0].Role == NodeRole.Business;
        const string Effect = "separated an admitting node from the leader. Its clients stayed with it";
        if (run.Experiment.Workload.FailsOver && cutOff.Length < admitting.Length)
            return Plain(fault, $"{Effect}, because a load balancer needs some seconds to see that a node is not ready");
        if (!canTurn || !OutlastsFailover(fault))
            return Plain(fault, Effect);
        return Evidence.Found(CauseKinds.Cut, $"{Named(fault)} {Effect}.",
            "Restore the connection, or let clients turn to another node, as behind a load balancer. Better hardware does not help.",
            Failover);
    }

    /// <summary>For a fault that no setting makes up for.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="effect">What it did, as the rest of a sentence.</param>
    public Diagnosis Plain(FaultSpan fault, string effect)
    {
        bool isCut = Cuts.Contains(fault.Kind), canRemove = run.ListsFaults && fault.Kind.Length > 0;
        return Evidence.Found(isCut ? CauseKinds.Cut : CauseKinds.Fault, $"{Named(fault)} {effect}.",
            (isCut ? "Restore the connection. Better hardware does not help." : "Repair or replace what the fault hit.")
                + (canRemove ? " A run without faults shows what that gives." : ""),
            canRemove ? ["faults=[]"] : []);
    }

    /// <summary>Whether a fault lasts so long under load that clients gain from turning to another node.</summary>
    private bool OutlastsFailover(FaultSpan fault) =>
        Math.Min(fault.EndMs, run.Experiment.LoadTime.Milliseconds) - fault.StartMs > 1.5 * FailoverDelay.Milliseconds;

    private IEnumerable<string> Restarts(Func<CrashFault, bool>? counts = null) => run.Experiment.Faults.Index()
        .Where(f => run.ListsFaults && f.Item is CrashFault crash && counts?.Invoke(crash) != false
            && !(crash.RestartAfter <= QuickRestart))
        .Select(f => $"faults[{f.Index}].restartAfter={QuickRestart}");
}
