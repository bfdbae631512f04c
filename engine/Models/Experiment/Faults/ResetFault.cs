using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>All connections between two targets break. Messages under way are lost, and the nodes connect again at once.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="From">The target at one end.</param>
/// <param name="To">The target at the other end.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record ResetFault(
    Duration At, string From, string To, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static ResetFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        (string from, string to) = fields.Link("reset", "Two nodes or other targets whose connections break. Messages under way are lost.");
        return new ResetFault(at, from, to, every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => Duration.Zero;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [From];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"connections between {From} and {To} reset";
}
