using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>Some control messages reach the target twice. The copy can arrive after later messages, as when a sender repeats a message
/// over a new connection.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="Target">Node, container, host, region, leader or follower.</param>
/// <param name="Share">Part of the messages that are repeated, in (0, 1].</param>
/// <param name="Delay">Longest delay of a copy.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record DuplicateFault(
    Duration At, string Target, double Share, Duration Delay, Duration For, Duration? Every, Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static DuplicateFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        string target = fields.Target("duplicate", "Node, container, host or region that receives some control messages twice.");
        double share = fields.Speed("share", "Part of the messages that are repeated, in (0, 1].", "0.1") ?? 1;
        Duration? delay = fields.Time("delay", "Longest delay of a copy, which may arrive after later messages.", "10ms");
        return new DuplicateFault(at, target, share, delay ?? Duration.FromMilliseconds(10), fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [Target];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"{Share * 100:0.#} % of messages to {NameOf(Target, chosen)} repeated";
}
