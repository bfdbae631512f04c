using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Reports.Capacity.Judgement;
using Aurigraph.Reports.Capacity.Wording;
using Aurigraph.Units;

namespace Aurigraph.Reports.Capacity.Decision;

/// <summary>The changes that lift the conditions of a plan which carries its load.</summary>
internal static class Remedies
{
    public static IEnumerable<PlanChange> Of(ScenarioView plan) => plan.Decision.Grounds.SelectMany(ground => ground switch
    {
        Ground.SinglePoint point => Spares(plan.Capacity.Experiment, Enum.Parse<LossUnit>(point.Unit, ignoreCase: true)),
        Ground.EndsEarly => Room(plan.Capacity.Horizon!),
        Ground.LittleMemory { Fullest: var full } =>
            [new($"Memory of {CapacityWords.Role(full.Role)} containers", NumberFormat.Bytes(full.Limit),
                NumberFormat.Bytes(Enough(full.Peak)))],
        Ground.LowEndBelow low => [MoreMargin($"the low end is {NumberFormat.Short(low.Low)} TPS")],
        Ground.AgedLowEndBelow low => [MoreMargin($"the low end is {NumberFormat.Short(low.Low)} TPS {low.When}")],
        _ => [],
    });

    private static PlanChange MoreMargin(string now) => new("Margin", now, $"the design that {ProgramName.Text} plan recommends");

    private static double Enough(double bytes) => bytes / PlanRules.Default.UtilisationMax;

    private static IEnumerable<PlanChange> Spares(ExperimentDefinition plan, LossUnit unit)
    {
        string word = Tolerance.Word(unit);
        if (Tolerance.Holding(plan, unit, plan.Workload.SubmitTo) == 1)
            yield return new PlanChange($"{plan.Workload.SubmitTo} {word}s", "1", "2, with workload.client.failover");
        if (Tolerance.OfQuorum(plan, unit) == 0)
            yield return new PlanChange("Validators", $"the quorum needs one {word}", $"evenly over at least three {word}s");
    }

    private static IEnumerable<PlanChange> Room(HorizonVerdict horizon) =>
    [
        .. horizon.Disks.Where(disk => disk.Bytes > disk.Size).Select(disk => new PlanChange($"Disk of {disk.Owner}",
            NumberFormat.DiskSize(disk.Size!.Value),
            $"{NumberFormat.DiskSize(Enough(disk.Bytes))} for {NumberFormat.Span(horizon.Horizon.Seconds)}")),
        .. horizon.Memory.Where(memory => memory.Bytes > memory.Limit).Select(memory =>
            new PlanChange($"Memory of {memory.Container}", NumberFormat.Bytes(memory.Limit), NumberFormat.Bytes(Enough(memory.Bytes)))),
        .. horizon.Ends.Where(end => end.Limit == HorizonLimit.State).Select(end => new PlanChange("Caches and disks",
            $"enough for {NumberFormat.Span(end.Seconds)}", $"the design that {ProgramName.Text} plan recommends")),
    ];
}
