using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The process of the target is frozen, as by SIGSTOP, a long garbage collection or the migration of a virtual machine. It keeps
/// its memory and connections. Other nodes in the same process are frozen with it.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record PauseFault(Duration At, string Target, Duration For, Duration? Every, Duration? Until) : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static PauseFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        return new PauseFault(at, fields.Target("pause", "Node, container, host or region that freezes."), fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"{NameOf(Target, chosen)} paused";
}
