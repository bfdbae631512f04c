using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The target is cut off from all other nodes.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="Direction">Which traffic is cut.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record IsolateFault(
    Duration At, string Target, TrafficDirection Direction, Duration For, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static IsolateFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.TargetWithGateways("isolate",
            "Node, container, host or region that is cut off from all others. Its nodes still reach each other.");
        TrafficDirection direction = fields.Choice("direction", "Which traffic is cut off.", TrafficDirection.Both);
        return new IsolateFault(at, target, direction, fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override IEnumerable<string> GatewayTargets() => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen)
    {
        string direction = Direction == TrafficDirection.Both ? "" : $" ({Direction.ToString().ToLowerInvariant()})";
        return $"{NameOf(Target, chosen)} cut off{direction}";
    }
}

/// <summary>Which traffic is cut.</summary>
public enum TrafficDirection
{
    /// <summary>Traffic from the target.</summary>
    Outbound,

    /// <summary>Traffic to the target.</summary>
    Inbound,

    /// <summary>Both.</summary>
    Both,
}
