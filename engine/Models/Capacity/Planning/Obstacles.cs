using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Says what rules a target out.</summary>
internal static class Obstacles
{
    /// <summary>The limit of a design that lacks something although everything was bought.</summary>
    public static PlanObstacle Of(SizedDesign closest, DesignSpace space, Shortage shortage)
    {
        ExperimentDefinition design = closest.Design.Experiment;
        if (closest.Misfit is { } misfit)
            return new PlanObstacle(PlanObstacle.Machines, PlanObstacle.Machines, shortage.Tps / closest.Excess, misfit);
        // Finality is judged last, so a design that misses it has no ceiling that is too low.
        if (!closest.Lacks.ContainsKey(Shortage.Finality) && PlanSheets.Lowest(design, space) is { } lowest && lowest.Tps < shortage.Tps)
            return WithCondition(lowest, design, shortage.Tps, space.Rules);
        if (space.Conditions(design).Select(e => TooSlow(e, space.Target, shortage.Stretch)).FirstOrDefault(o => o is not null) is { } slow)
            return slow;
        string slower = $", if calls take {NumberFormat.Percent(SearchConstants.SlowerCores - 1)} longer";
        if (space.Conditions(space.WithSlowCalls(design)).Select(e => TooSlow(e, space.Target, shortage.Stretch)).OfType<PlanObstacle>()
            .FirstOrDefault() is { } tight)
            return tight with { Formula = tight.Formula + slower };
        string resource = closest.Lacks.MaxBy(lack => lack.Value).Key;
        return resource switch
        {
            Resources.Memory => new PlanObstacle("memory", resource, 0, "a fixed host is too small for its containers; fix fewer keys"),
            Resources.DiskBandwidth => new PlanObstacle("disk with group commit", resource, 0,
                "syncs keep a disk too busy; state a limit on finality, so that batches may wait longer, or offer a faster disk"),
            Resources.StoreReads => new PlanObstacle("empty cache", resource, 0,
                "a node that restarts cannot fill its cache in time; offer a disk with more reads, or let the balances move to memory"),
            _ => new PlanObstacle("observer feed", resource, shortage.Tps / closest.Excess,
                "after a loss, the validators that are left cannot send the committed stream to all other nodes"),
        };
    }

    /// <summary>The reason why the rules allow no layout at all.</summary>
    public static PlanObstacle WithoutLayout(DesignSpace space) =>
        new("tolerance", "tolerance", 0, $"{new RegularLayouts(space).Intolerance() ?? "no layout keeps all rules"}; a search moves no "
            + "container to another host or region, so add an entry of `deployment.containers` there");

    /// <summary>The limit on finality that is below the lower bound of finality times a factor, or the long calls that make nodes
    /// refuse queries; null when there is neither.</summary>
    public static PlanObstacle? TooSlow(ExperimentDefinition experiment, PlanTarget target, double stretch)
    {
        var floor = LatencyFloor.WithAnyLeader(experiment, target.Tps);
        foreach ((double share, double seconds, string expression) in target.FinalityLimits)
        {
            if (floor.Finality(share) * stretch <= seconds)
                continue;
            bool isOfCalls = floor.Calls.Wait(share) > share * floor.Batching;
            string leader = FarLeaders.Of(experiment)?.Region is { } region ? $", if a validator in {region} leads" : "";
            string formula = isOfCalls ? $"{expression}: {floor.Calls.Explain(share)}, on top of {Figures.Time(floor.WithoutBatching)}"
                : $"{expression}: {Explain(floor, share)} = {Figures.Time(floor.Finality(share))} without queueing{leader}";
            return new PlanObstacle("finality", "finality", 0, formula)
            {
                Slower = Slower(target, floor.Finality(share)),
                IsOfCalls = isOfCalls,
            };
        }
        return LongCalls.Staleness(experiment, target.Tps) <= 1 ? null
            : new PlanObstacle(PlanObstacle.Queries, PlanObstacle.Queries, 0, floor.Calls.Explain(1 - LoadShares.RefusedMax));
    }

    private static PlanTarget Slower(PlanTarget target, double floorSeconds)
    {
        double ms = KeyText.TwoDigits(1_000 * SearchConstants.SuggestedFinality * floorSeconds);
        Threshold Raised(Threshold limit) => limit.LimitedFinality is null || limit.Limit >= ms ? limit
            : new Threshold(FormattableString.Invariant($"{limit.Metric} < {ms:0}ms"), limit.Metric, "<", ms);
        return target with { Conditions = [.. target.Conditions.Select(Raised)] };
    }

    private static string Explain(LatencyFloor floor, double share)
    {
        double services = floor.WithoutBatching - (4 * floor.OneWay);
        // Where links differ, a quorum is nearer than the mean latency suggests, and that sum would not add up.
        return $"{Figures.Number(share)} x {Figures.Time(floor.Batching)} batching delay + " + (services < -floor.OneWay / 100
            ? $"{Figures.Time(floor.WithoutBatching)} to reach a quorum and back"
            : $"4 x {Figures.Time(floor.OneWay)} one-way latency + {Figures.Time(Math.Max(0, services))} of service time");
    }

    /// <summary>Names what a search cannot buy. It adds threads only for a mix, because nothing else states the conflicts.</summary>
    private static PlanObstacle WithCondition(Ceiling lowest, ExperimentDefinition design, double tps, PlanRules rules)
    {
        var obstacle = new PlanObstacle(lowest.Law, lowest.Resource, lowest.Tps, $"{lowest.Formula} = {Figures.Rate(lowest.Tps)}");
        double lanes = Math.Ceiling((tps / Math.Max(1, lowest.Tps)) - 1e-5);
        return lowest.Resource switch
        {
            Resources.Apply when ExecutionModel.Of(design).HotNs * tps > 1e9 || lowest.Law == Resources.HotAccountLaw => obstacle with
            {
                Condition = "fewer transactions that change the hottest account, or shorter contracts; more threads would not help",
            },
            Resources.Apply when design is { ApplyParallelism: 1, Workload.Mix: null } && ExecutionModel.Of(design).ParallelNs > 0
                && lanes <= rules.Prices.CoresMax => obstacle with
                {
                    Condition = $"node.applyParallelism: 1 -> {lanes:0}, which assumes that each transaction changes only two accounts, "
                        + "drawn from `workload.accounts`; state the contract in `workload.mix` to let `plan` choose the threads",
                },
            Resources.TcpLoss => obstacle with
            {
                Condition = "links that lose fewer packets, such as private lines; state their `loss`",
                Setting = design.Network.Links.Count > 0 ? "network.links[*].loss=0" : "network.default.loss=0",
            },
            _ => obstacle,
        };
    }
}
