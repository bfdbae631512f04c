using Aurigraph.Capacity.Study;

namespace Aurigraph.Reports.Capacity.Judgement;

/// <summary>Why a scenario is no plain go. Rates are transactions per second.</summary>
internal abstract record Ground
{
    public sealed record NoKnee(CapacityOutcome Outcome) : Ground;

    public sealed record KneeBelow(double Knee) : Ground;

    public sealed record SearchEnded(double Highest, bool ReachesPlan) : Ground;

    public sealed record LowEndBelow(double Low) : Ground;

    /// <summary>The planned load lasts for the horizon, but a likely error would end it earlier.</summary>
    public sealed record AgedLowEndBelow(double Low, string When) : Ground;

    public sealed record LittleMemory(RoleMemory Fullest, double FreeShare) : Ground;

    public sealed record FallsBehind(string Where, double Followed) : Ground;

    /// <summary>Finality is not known to return after the loss of a container.</summary>
    public sealed record ContainerLoss(bool WasTested) : Ground;

    /// <summary>Commits stop with one container or host.</summary>
    public sealed record SinglePoint(string Unit, string Cause) : Ground;

    /// <summary>The planned load does not last for the horizon.</summary>
    public sealed record EndsEarly(double Seconds, string Cause) : Ground;

    /// <summary>It recovers from a restart only at a lower load, which is 0 if it did at none.</summary>
    public sealed record SlowRecovery(double Recovering) : Ground;

    public sealed record RetriesOverload(double OutageSeconds) : Ground;

    public sealed record NoPlannedRate : Ground;
}
