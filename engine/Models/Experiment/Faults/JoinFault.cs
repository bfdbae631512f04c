using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>A validator joins: it starts with an empty disk, catches up, and becomes a voter. Before that it is neither running nor a
/// member. Not a failure, but scheduled like one.</summary>
/// <param name="At">When it happens.</param>
/// <param name="Node">The validator.</param>
public sealed record JoinFault(Duration At, NodeId Node) : Fault(At, null, null)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static JoinFault Read(IFaultFields fields)
    {
        Duration at = fields.At();
        string name = fields.Member("join",
            "Validator that joins. Until then it is neither running nor a member. It starts with an empty disk, " +
            "catches up and becomes a voter.");
        return new JoinFault(at, NodeId.TryParse(name, out NodeId node) ? node : NodeId.None);
    }

    /// <inheritdoc/>
    public override Duration? Length => Duration.Zero;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"{Node} joins";
}
