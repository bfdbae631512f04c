using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The disk of the target hangs: it completes no request. Heartbeats go on, so that the node looks alive.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record StallFault(
    Duration At, string Target, Duration For, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static StallFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.Target("stall", "Node, container, host or region whose disk hangs: it completes no request.");
        return new StallFault(at, target, fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"disk of {NameOf(Target, chosen)} hangs";
}
