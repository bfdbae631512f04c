using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>A stopped node or container restarts with its durable data.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node ID or container ID.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record RestartFault(Duration At, string Target, Duration? Every, Duration? Until) : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static RestartFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.TargetWithGateways("restart", "Node, container, host or region that starts again with what was durable.");
        if (IsRole(target))
            fields.Refuse("restart", $"{(target == Leader ? "a leader" : "a follower")} is never down; " +
                "name the node or container to restart, or use `restartAfter` with the crash");
        return new RestartFault(at, target, every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => Duration.Zero;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [];

    /// <inheritdoc/>
    public override IEnumerable<string> GatewayTargets() => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"{Target} started again";

    /// <inheritdoc/>
    public override IEnumerable<(string Code, string Text)> Warnings(ExperimentDefinition experiment)
    {
        Deployment deployment = experiment.Deployment;
        IReadOnlyList<NodeId> nodes = deployment.NodesOf(Target);
        bool Stops(Fault fault) => fault switch
        {
            CrashFault crash => IsRole(crash.Target) || deployment.NodesOf(crash.Target).Intersect(nodes).Any()
                || crash.GatewayHostsIn(deployment).Intersect(GatewayHostsIn(deployment)).Any(),
            // A container is killed with all its nodes.
            MemoryFault memory => deployment.OnMemoryLimit == MemoryLimitAction.Kill && (IsRole(memory.Target)
                || deployment.NodesOf(memory.Target).SelectMany(n => deployment.ContainerOf(n).Nodes).Intersect(nodes).Any()),
            _ => false,
        };
        if (!experiment.Faults.Any(f => f.At <= At && Stops(f)))
            yield return ("faults.restart-of-running",
                $"`{Target}` restarts at {At}, but no fault stops it before then: the restart has no effect.");
    }
}
