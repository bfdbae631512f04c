using Aurigraph.Consensus;
using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The clock of the target jumps forward, or runs at another speed. Nodes use monotonic clocks, which never go back. Or the
/// time of day is wrong, which the stores and the incarnations of a node use.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="Jump">How far it jumps at the beginning.</param>
/// <param name="Rate">Speed of the clock; 1 is right.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record ClockFault(
    Duration At, string Target, Duration Jump, double Rate, Duration For, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>How far the time of day is ahead during the fault; negative if it is behind.</summary>
    public Duration DateError { get; init; }

    /// <summary>Reads the fault from a scenario.</summary>
    public static ClockFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.Target("clock", "Node, container, host or region whose clock is wrong.");
        Duration? jump = fields.Time("jump", "How far the clock jumps forward at the beginning. It does not jump back.", "none");
        double? rate = fields.Factor("rate", "Speed of the clock during the fault, from 0.5 to 2.", 0.5, 2);
        Duration? ahead = fields.DateError("ahead", "With `simulation.detail: full`: how far the time of day is ahead during the fault.");
        Duration? behind = fields.DateError("behind", "With `simulation.detail: full`: how far the time of day is behind.");
        if (jump is null && rate is null && ahead is null && behind is null)
            fields.Refuse("clock", "the clock stays right; add `jump: 1s` or `rate: 1.01`");
        if (ahead is not null && behind is not null)
            fields.Refuse("behind", "a clock cannot be both ahead and behind; remove one of the two keys");
        return new ClockFault(at, target, jump ?? Duration.Zero, rate ?? 1, fields.For(), every, until)
        {
            DateError = (ahead ?? Duration.Zero) - (behind ?? Duration.Zero),
        };
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    /// <remarks>Only leases rely on clocks, and only on their speed.</remarks>
    public override bool IsPromised(ConsensusSettings consensus) =>
        !consensus.LeaseReads || (Jump == Duration.Zero && Math.Abs(Rate - 1) <= consensus.ClockDrift);

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) =>
        $"clock of {NameOf(Target, chosen)}{(Jump > Duration.Zero ? $" jumps by {Jump}" : "")}{(Rate == 1 ? "" : $" runs at {Rate}")}"
        + DateError.Nanoseconds switch { > 0 => $" is {DateError} ahead", < 0 => $" is {Duration.Zero - DateError} behind", _ => "" };
}
