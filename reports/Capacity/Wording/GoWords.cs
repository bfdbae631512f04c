using Aurigraph.Capacity.Study;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Wording;

/// <summary>Puts a <see cref="GoDecision"/> into words.</summary>
internal static class GoWords
{
    /// <summary>The rule as stated in the report.</summary>
    public const string Rule =
        "“Go” means that even the low end of the likely range reaches the planned load, that every container has 10 % of its memory "
        + "left, that all nodes keep up until the horizon and catch up after a restart, and that commits go on after any one container "
        + "or host is lost. “Go if” means that the prediction reaches the planned load, but one of those conditions is not met or was "
        + "not tested. Otherwise it is “no”.";

    /// <summary>The conditions, or the reason against the scenario; without a full stop.</summary>
    public static string Reason(GoDecision decision, ScenarioCapacity scenario)
    {
        double need = scenario.Experiment.Workload.PeakRate;
        string planned = $"planned {NumberFormat.Short(need)}";
        return decision.Grounds.Count == 0 ? planned : string.Join("; ", decision.Grounds.Select(ground => ground switch
        {
            Ground.NoKnee { Outcome: CapacityOutcome.DoesNotFit } => "does not fit its memory",
            Ground.NoKnee { Outcome: CapacityOutcome.MissesWhenIdle } => "misses the service level when idle",
            Ground.NoKnee => "no load reached a steady state",
            Ground.KneeBelow g => $"knee {NumberFormat.Short(g.Knee)} is below the {planned}",
            Ground.SearchEnded { ReachesPlan: true } g =>
                $"if memory suffices: {NumberFormat.Short(g.Highest)} was sustained, where the search ended",
            Ground.SearchEnded g => $"if a search above {NumberFormat.Short(g.Highest)} confirms it",
            Ground.LowEndBelow g =>
                $"if a measurement confirms the prediction: it may sustain only {LoadWords.About(g.Low)} TPS",
            Ground.AgedLowEndBelow g => $"if a measurement with a large state confirms the prediction: {g.When}, the likely range "
                + $"begins at {NumberFormat.Short(g.Low)}, below the {planned}",
            Ground.LittleMemory g =>
                $"if {CapacityWords.Role(g.Fullest.Role)} containers get more memory: {NumberFormat.Percent(g.FreeShare)} free",
            Ground.FallsBehind g => $"if nodes may fall ever further behind: {g.Where} follows at most {NumberFormat.Short(g.Followed)}",
            Ground.ContainerLoss { WasTested: true } => "if no validator container is ever lost: finality did not return",
            Ground.ContainerLoss => "if finality returns after the loss of a container: that was not tested",
            Ground.SinglePoint g => $"if no {g.Unit} is ever lost: {g.Cause}",
            Ground.SlowRecovery { Recovering: > 0 } g =>
                $"if the load can drop to {NumberFormat.Short(g.Recovering)} after a restart: above that, it does not recover in time",
            Ground.SlowRecovery => "if no validator ever restarts: it did not recover at any load that was tried",
            Ground.EndsEarly g => $"if you act within {NumberFormat.Span(g.Seconds)}, because then {g.Cause}",
            Ground.RetriesOverload g => $"if no outage lasts {NumberFormat.Span(g.OutageSeconds)}: retries then keep it overloaded",
            Ground.NoPlannedRate => "if this is enough: the scenario plans no rate",
            _ => throw new ArgumentOutOfRangeException(nameof(decision), ground, "This ground has no words."),
        }));
    }
}
