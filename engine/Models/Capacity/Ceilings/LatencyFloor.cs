using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>A lower bound on finality at some rate, in seconds: service times, latencies and the wait for the batch, without queueing. It
/// depends on the rate because batches grow with it.</summary>
/// <param name="Client">From the client to the admitting node.</param>
/// <param name="Admission">Signature checks of a group of arrivals, and other work of admission.</param>
/// <param name="Batching">The longest wait for the batch to close.</param>
/// <param name="Closing">Building and hashing the batch.</param>
/// <param name="Dissemination">Until the leader has the reference and the body.</param>
/// <param name="Ordering">Until the entry is durable on a quorum.</param>
/// <param name="Applying">Until the leader has applied the batch.</param>
/// <param name="Notice">The final notice from the leader to the admitting node.</param>
/// <param name="OneWay">Mean latency of one message between validators. Not an additional stage: the other stages contain four of
/// them.</param>
public sealed record LatencyFloor(
    double Client, double Admission, double Batching, double Closing, double Dissemination, double Ordering, double Applying, double Notice,
    double OneWay)
{
    /// <summary>From proposing a batch until its origin knows that it is final.</summary>
    public double InFlight => Dissemination + Ordering + Applying + Notice;

    /// <summary>From submission until the admitting node knows that the transaction is final, without the wait for the batch.</summary>
    public double WithoutBatching => Client + Admission + Closing + InFlight;

    /// <summary>The calls that can hold up other transactions.</summary>
    internal LongCalls Calls { get; init; } = LongCalls.None;

    /// <summary>The lower bound for a quantile of finality. The transactions of a batch arrive evenly over its age. Those that
    /// wait for a call also go through all stages.</summary>
    /// <param name="share">The quantile, 0 to 1, for example 0.95.</param>
    public double Finality(double share) => WithoutBatching + Math.Max(Batching * share, Calls.Wait(share));

    /// <summary>Computes the bound for an experiment.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="tps">Transactions per second of the whole network, positive.</param>
    public static LatencyFloor Of(ExperimentDefinition experiment, double tps) =>
        Of(new Layout(experiment, Layout.LeaderKinds(experiment)[0]), tps);

    /// <summary>Like <see cref="Of(ExperimentDefinition, double)"/>, but the leader is in the region where it is slowest.</summary>
    internal static LatencyFloor WithAnyLeader(ExperimentDefinition experiment, double tps) =>
        FarLeaders.Of(experiment) is { } far ? Of(far.Farthest, tps) : Of(experiment, tps);

    internal static LatencyFloor Of(Layout layout, double tps) =>
        new LatencyFloorModel(layout, tps).Floor() with { Calls = LongCalls.Of(layout.Experiment, tps) };
}
