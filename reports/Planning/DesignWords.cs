using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Horizons;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Reports.Planning;

/// <summary>Puts designs into words, for the terminal and for pages. Clauses have no full stop.</summary>
public static class DesignWords
{
    /// <summary>An aim in file names and documents.</summary>
    public static string Key(PlanAim aim) => Name(aim).Replace(' ', '-');

    /// <summary>A price with its unit.</summary>
    public static string Price(double euros) => $"{NumberFormat.Count(euros)} EUR a month";

    internal static string Name(Plan design) => string.Join(", ", design.Aims.Select(Name));

    internal static string Rate(double tps) => $"{NumberFormat.Short(tps)}/s";

    /// <summary>The answer in one sentence.</summary>
    internal static string Headline(PlanAnswer answer)
    {
        if (answer.Designs is not [var first, ..])
        {
            string reached = answer.Nearest is { } nearest
                ? $" The highest rate that one reaches is {Rate(nearest.Target.Tps)}, for {Price(nearest.PricePlanned)}"
                    + ((nearest.AfterLoss ?? nearest.Limit) is { } limit && answer.First.Obstacle is null
                        ? $"; its lowest ceiling is {limit.Resource}." : ".")
                : "";
            return (answer.IsOutOfTime ? "No design was found in time." : answer.First.Obstacle is null
                ? "No simulation confirms a design for the target." : "No design reaches the target.") + reached;
        }
        if (!answer.IsReached)
        {
            return first.Trial is null ? "No design was confirmed in time; these are only calculated."
                : $"No design lasts for the horizon: the first {Horizon(first.Trial.Horizon)}.";
        }
        double least = answer.Designs.Min(d => d.PricePlanned);
        if (first.Outcome == PlanOutcome.AlreadyMet)
        {
            return $"The target is already met with the inputs as stated, for {Price(first.PriceNow)}; nothing has to change."
                + (least < first.PriceNow ? $" The cheapest design costs {NumberFormat.Count(least)}." : "");
        }
        return (answer.Designs.Count == 1 ? "One design reaches the target, for " : $"{NumberFormat.Word(answer.Designs.Count)} designs "
            + "reach the target, from ") + $"{Price(least)}. The scenario costs {NumberFormat.Count(first.PriceNow)}"
            + (answer.LimitNow is not { } now || now.Tps >= first.Target.Tps ? "."
                : now.Resource == Resources.Memory ? " and does not fit its memory." : $" and reaches at most {Rate(now.Tps)}.");
    }

    /// <summary>What must hold beside the target; empty if nothing.</summary>
    internal static string Demands(PlanRules rules) =>
        (rules.Survive is { } unit ? $", also after the loss of any one {Tolerance.Word(unit)}" : "")
        + (rules.Fixed.Count > 0 ? $"; fixed: {string.Join(", ", rules.Fixed)}" : "");

    /// <summary>Nodes and hardware of each role.</summary>
    internal static string Shape(IEnumerable<Container> containers) =>
        string.Join(", ", containers.GroupBy(c => (c.Role, c.Nodes.Count, c.Cores, c.Memory)).Select(kind =>
            Counted.Of(kind.Count() * kind.Key.Count, kind.Key.Role == NodeRole.Validator ? "validator"
                : $"{kind.Key.Role.ToString().ToLowerInvariant()} node")
            + (kind.Key.Count > 1 ? $" in {Counted.Of(kind.Count(), "container")}" : "")
            + Invariant($" ({kind.Key.Cores:0.###} {(kind.Key.Cores == 1 ? "core" : "cores")}, {kind.Key.Memory})")));

    /// <summary>Network, disks and the place of the accounts.</summary>
    internal static string Equipment(ExperimentDefinition design) => string.Join(", ", new[]
    {
        design.Deployment.Hosts.Count == 0 ? "" : $"{Counted.Of(design.Deployment.Hosts.Count, "host")} with "
            + $"{Counted.Of(design.Deployment.Hosts.Sum(h => h.Cores), "core")} in all",
        design.Network.Nic.IsUnlimited ? "" : $"NICs of {NumberFormat.BitRate(design.Network.Nic.BitsPerSecond)}",
        design.Costs.DiskBandwidth.IsUnlimited ? "" : $"disks of {NumberFormat.ByteRate(design.Costs.DiskBandwidth.BytesPerSecond)}",
        design.Storage.IsOnDisk ? "accounts on disk" : "balances in memory",
        design.Workload.FailsOver ? "a load balancer for clients" : "",
    }.Where(part => part.Length > 0));

    /// <summary>The lowest ceiling with its resource.</summary>
    internal static string Limit(Plan design) => design.Limit is not { } limit ? "nothing limits the rate"
        : $"{Rate(limit.Tps)}, limited by {Resource(limit)}" + (design.AfterLoss is { } after && after.Tps < 0.99 * limit.Tps
            ? $"; after a loss {Rate(after.Tps)}, by {Resource(after)}" : "");

    /// <summary>The 90 % intervals of the highest throughput; empty if there is none.</summary>
    internal static string Interval(Plan design) => string.Join("; ", new[]
    {
        design.HighestTps is not { } stated ? ""
            : $"{NumberFormat.Range(Rate(stated.Low), Rate(stated.High))} with the error of the model: "
            + (stated.Low >= design.Target.Tps ? "the target holds at the low end"
                : $"the low end misses the target by {NumberFormat.Percent(1 - (stated.Low / design.Target.Tps))}"),
        design.DrawnTps is not { } drawn ? "" : $"{NumberFormat.Range(Rate(drawn.Low), Rate(drawn.High))} over all uncertain inputs",
    }.Where(part => part.Length > 0));

    /// <summary>In how many draws it reaches the target; empty if none were made.</summary>
    internal static string Chances(PlanChances? chances) => chances is null ? ""
        : $"{chances.Reached} of {chances.Draws} random samples of the uncertain inputs reach the target"
            + (chances.Decides is { } input ? $"; measure {input.Path} first, which matters most" : "");

    /// <summary>What the run without faults showed.</summary>
    internal static string Simulation(DesignTrial? trial) => trial is not { Result: var run } ? "not simulated"
        : $"{(trial.IsConfirmed ? "confirmed" : "not confirmed")}: {NumberFormat.Count(run.Throughput.CommittedTps)}/s committed, "
            + $"finality p95 {NumberFormat.Milliseconds(run.Finality.P95)}, busiest {run.Bottleneck.Name} {run.Bottleneck.Where} at "
            + NumberFormat.Percent(run.Bottleneck.Utilisation) + (trial.Failure is { } failure ? $"; {failure}" : "");

    /// <summary>Why a simulation failed, and what it found full. Full write buffers stop applying and leave all hardware idle, so the
    /// busiest resource alone would mislead.</summary>
    public static string Failure(DesignTrial trial)
    {
        (Bottleneck busiest, double stallMs) = (trial.Decisive.Bottleneck, trial.Decisive.Storage.StallMs ?? 0);
        return $"{trial.Failure}; " + (stallMs > 0 ? $"applying waited {NumberFormat.Elapsed(stallMs)} for checkpoints; " : "")
            + $"the busiest was {busiest.Name} of {busiest.Where}, {NumberFormat.Percent(busiest.Utilisation)}";
    }

    /// <summary>By how much simulations confirm less than the ceilings allow, and why; empty if they do not.</summary>
    internal static string Shortfall(PlanAnswer answer) =>
        answer is not { CalculatedTps: { } allowed, Refuted: { Trial: { } trial } refuted } ? ""
        : $"the ceilings allow {Rate(allowed)}, but simulations confirm "
            + (answer.Nearest is { Trial: not null } nearest ? $"only {Rate(nearest.Target.Tps)}" : "no rate that was tried")
            + $"; at {Rate(refuted.Target.Tps)}, {Failure(trial)}";

    /// <summary>What the runs with losses showed; empty if there were none.</summary>
    internal static string Losses(DesignTrial? trial) => trial?.WorstLoss is not { } worst ? ""
        : (worst.GapMs > 0 ? $"commits stop for up to {NumberFormat.Elapsed(worst.GapMs)} ({worst.Lost})"
            : "commits pause too briefly to count as a standstill")
            + $", and the target holds again within {NumberFormat.Span(trial.Losses.Max(l => l.Recovery.Seconds))}; clients send up to "
            + $"{NumberFormat.Short(trial.Losses.Max(l => l.Unanswered))} transactions again";

    /// <summary>How long a load holds, without the markup of a terminal.</summary>
    public static string Horizon(HorizonVerdict? horizon) => horizon?.Sentence.Replace("`", "", StringComparison.Ordinal) ?? "";

    internal static string GivesUp(Plan design) => design.GivesUp.Count == 0 ? "nothing" : string.Join("; ", design.GivesUp);

    /// <summary>The limit that is left when everything is bought.</summary>
    internal static string Obstacle(Plan plan) => (plan.Chances, plan.Obstacle!) switch
    {
        (null, var o) => ObstacleWords.Cause(o),
        ({ IsForbidden: true } never, var o) =>
            $"{ObstacleWords.Cause(o)}; none of {never.Draws} random samples of the uncertain inputs reaches the target either",
        (var some, var o) => $"{ObstacleWords.Cause(o)}, with the inputs as stated; but {Chances(some)}",
    };

    private static string Resource(Ceiling ceiling) => $"{ceiling.Resource} ({ceiling.Where})";

    private static string Name(PlanAim aim) => aim switch
    {
        PlanAim.SmallestChange => "smallest change",
        PlanAim.Cheapest => "cheapest",
        PlanAim.Recommended => "recommended",
        _ => "most headroom",
    };
}
