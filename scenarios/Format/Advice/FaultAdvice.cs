using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Advice;

/// <summary>Warns of injected faults that probably do not do what was intended.</summary>
internal static class FaultAdvice
{
    /// <summary>Adds these warnings.</summary>
    public static void Give(ExperimentDefinition experiment, WarningList warnings)
    {
        foreach (Fault fault in experiment.Faults)
        {
            warnings.When(fault.At >= experiment.LoadTime, "faults.after-load",
                $"A fault fires at {fault.At}, after the load has stopped at {experiment.LoadTime}: the run may have ended by then.");
            foreach ((string code, string text) in fault.Warnings(experiment))
                warnings.When(true, code, text);
        }
        warnings.When(experiment.Faults.Count > 0 && experiment.Faults.All(f => EndOf(f) < experiment.Warmup), "faults.in-warmup",
            $"All faults are over before the warm-up ends at {experiment.Warmup}, so throughput and finality may not show them.");
        OnStopped(experiment, warnings);
        Quorum(experiment, warnings);
        if (QuorumWipe.Of(experiment) is { } wipe)
        {
            warnings.When(true, QuorumWipe.WarningCode, $"Acknowledged transactions can be lost, because {wipe.Clause}. "
                + "Wipe fewer validators at a time, or use `disk: kept`.");
        }
    }

    /// <summary>Null if the fault lasts or is repeated.</summary>
    private static Duration? EndOf(Fault fault) => fault switch
    {
        { Every: not null } or CrashFault { Crashes: > 1 } => null,
        CrashFault crash => crash.At + crash.RestartAfter,
        _ => fault.At + fault.Length,
    };

    /// <summary>Warns of faults on nodes that another fault has stopped.</summary>
    private static void OnStopped(ExperimentDefinition experiment, WarningList warnings)
    {
        foreach (Fault fault in experiment.Faults.Where(f => f is not (RestartFault or JoinFault or PartitionFault) && f.Every is null))
        {
            IReadOnlyList<NodeId> nodes = [.. fault.Disturbs(experiment.Deployment).SelectMany(experiment.Deployment.NodesOf)];
            bool hitsOnlyNodes = nodes.Count > 0 && fault.GatewayHostsIn(experiment.Deployment).Count == 0;
            warnings.When(hitsOnlyNodes && nodes.All(n => IsDown(experiment, n, fault)), Fault.NoEffect,
                $"A fault has no effect, because its target is down: {fault.Describe(NodeId.None)} at {fault.At}.");
        }
    }

    /// <summary>Whether a node is down from the beginning of a fault to its end.</summary>
    private static bool IsDown(ExperimentDefinition experiment, NodeId node, Fault fault)
    {
        CrashFault? crash = experiment.Faults.OfType<CrashFault>()
            .Where(c => c != fault && c.At < fault.At && c.Every is null && experiment.Deployment.NodesOf(c.Target).Contains(node))
            .MaxBy(c => c.At);
        if (crash is null)
            return false;
        Duration? restart = crash.RestartAfter is { } pause ? crash.At + pause : null;
        Duration[] later = [.. experiment.Faults.OfType<RestartFault>()
            .Where(r => r.At > crash.At && experiment.Deployment.NodesOf(r.Target).Contains(node)).Select(r => r.At)];
        if (later.Length > 0)
            restart = restart is { } known ? Duration.Min(known, later.Min()) : later.Min();
        return restart is not { } up || up >= fault.At + (fault.Length ?? Duration.Zero);
    }

    /// <summary>Warns if so many named validators and followers crash and stay down that no quorum is left.</summary>
    private static void Quorum(ExperimentDefinition experiment, WarningList warnings)
    {
        Deployment deployment = experiment.Deployment;
        List<RestartFault> restarts = [.. experiment.Faults.OfType<RestartFault>()];
        int down = experiment.Faults.OfType<CrashFault>().Where(c => c.RestartAfter is null)
            .SelectMany(c => deployment.NodesOf(c.Target)
                .Where(n => n.Role == NodeRole.Validator && !restarts.Any(r => r.At >= c.At && deployment.NodesOf(r.Target).Contains(n))))
            .Distinct().Count();
        int all = deployment.Nodes(NodeRole.Validator).Count();
        CrashFault[] lasting = [.. experiment.Faults.OfType<CrashFault>().Where(c => c.RestartAfter is null)];
        // Each is another validator, unless a later fault names it again.
        int followers = lasting.Count(c => c.Target == Fault.Follower && !restarts.Exists(r => r.At >= c.At)
            && !Array.Exists(lasting, later => later.At >= c.At && !Fault.IsRole(later.Target)));
        down = Math.Max(down, Math.Min(down + followers, all - 1));
        int quorum = experiment.Consensus.Quorum.Size(all);
        warnings.When(all - down < quorum, "faults.no-quorum",
            $"{down} of {all} validators crash and stay down, but a quorum needs {quorum}: nothing is committed after that.");
    }
}
