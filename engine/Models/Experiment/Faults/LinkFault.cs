using Aurigraph.Units;

namespace Aurigraph.Experiment.Faults;

/// <summary>The links between the nodes of two targets degrade.</summary>
/// <param name="At">When it first happens.</param>
/// <param name="From">The target at one end.</param>
/// <param name="To">The target at the other end.</param>
/// <param name="Latency">One-way latency during the fault; null if unchanged.</param>
/// <param name="Loss">Packet loss during the fault; null if unchanged.</param>
/// <param name="Bandwidth">Bandwidth of each connection during the fault; null if unchanged.</param>
/// <param name="OneWay">Whether only traffic from <paramref name="From"/> to <paramref name="To"/> is affected.</param>
/// <param name="For">How long it lasts.</param>
/// <param name="Every">Time between repetitions.</param>
/// <param name="Until">End of the repetition.</param>
public sealed record LinkFault(
    Duration At, string From, string To, Duration? Latency, double? Loss, Bandwidth? Bandwidth, bool OneWay, Duration For, Duration? Every,
    Duration? Until)
    : Fault(At, Every, Until)
{
    /// <summary>Reads the fault from a scenario.</summary>
    public static LinkFault Read(IFaultFields fields)
    {
        (Duration at, Duration? every, Duration? until) = fields.Times();
        (string from, string to) = fields.Link("link", "Link that gets worse, such as that between two nodes or two regions.");
        Duration? latency = fields.Latency("latency", "One-way latency during the fault.", "unchanged");
        double? loss = fields.Probability("loss", "Probability that a packet is lost during the fault.", "unchanged");
        Bandwidth? bandwidth = fields.Bandwidth("bandwidth", "Bandwidth of each connection during the fault.", "unchanged");
        bool oneWay = fields.Flag("oneWay", "Whether only traffic from `from` to `to` is affected.");
        if (latency is null && loss is null && bandwidth is null)
            fields.Refuse("link", "the fault does not change the link; add `latency: 80ms`, `loss: 0.2` or `bandwidth: 1Mbps`");
        return new LinkFault(at, from, to, latency, loss, bandwidth, oneWay, fields.For(), every, until);
    }

    /// <inheritdoc/>
    public override Duration? Length => For;

    /// <inheritdoc/>
    public override IEnumerable<string> Disturbs(Deployment deployment) => [From];

    /// <inheritdoc/>
    public override TApplier ApplierIn<TApplier>(IFaultAppliers<TApplier> world) => world.For(this);

    /// <inheritdoc/>
    public override string Describe(NodeId chosen) => $"link {From} to {To} degraded";
}
