using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>A voter leaves under load: it is removed from the members, and stopped when that has taken effect.</summary>
/// <param name="At">When it happens.</param>
/// <param name="Target">Validator, leader or follower.</param>
public sealed record LeaveFault(Duration At, string Target) : Fault(At, null, null)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static LeaveFault Read(IFaultFields fields) => new(fields.At(), fields.Member("leave",
        "Validator that leaves, `leader` or `follower`. It is removed from the members and then stopped. A leader first hands over."));

    /// <inheritdoc/>
    public override Duration? Length => null;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"{NameOf(Target, chosen)} leaves";
}
