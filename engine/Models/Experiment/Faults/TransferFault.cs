using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The leader hands over to a validator (Raft thesis, section 3.10). Not a failure, but scheduled like one.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="To">The validator, or a follower.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record TransferFault(Duration At, string To, Duration? Every, Duration? Until) : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static TransferFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string to = fields.Validator("transfer", "Validator that the leader hands over to, or `follower`.");
        return new TransferFault(at, to, every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => Duration.Zero;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"leadership handed over to {To}";
}
