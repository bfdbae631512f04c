using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>Something else takes memory in the containers of the target. If that exceeds a limit, the container is killed.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="Bytes">How much it takes.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record MemoryFault(
    Duration At, string Target, ByteCount Bytes, Duration For, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static MemoryFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.Target("memory", "Node, container, host or region in whose containers something else takes memory.");
        ByteCount bytes = fields.Size("take", "How much memory it takes in each container.");
        return new MemoryFault(at, target, bytes, fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"{Bytes} of memory taken at {NameOf(Target, chosen)}";
}
