using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;
using static Aurigraph.Capacity.Planning.Settings;

namespace Aurigraph.Capacity.Planning;

/// <summary>Picks the <see cref="Settings"/> of regular layouts: where the accounts are, and how batches travel. The first profile
/// keeps the settings of the scenario.</summary>
internal static class SettingsProfiles
{
    /// <summary>The profiles that differ under the rules.</summary>
    /// <param name="space">The scenario and the rules.</param>
    /// <param name="usesReleases">Whether they give up what the rules release. That never costs more.</param>
    public static IReadOnlyList<DesignLayout> Of(DesignSpace space, bool usesReleases)
    {
        Change release = usesReleases ? Released : AsStated;
        IEnumerable<DesignLayout> all =
            from state in States(space.Now.Experiment, space.Rules).Index()
            from pace in Paces(space).Index()
            select new DesignLayout(All(state.Item, pace.Item, release), (state.Index, pace.Index));
        return [.. all.DistinctBy(profile => space.NameOf(space.Held(profile.From)))];
    }

    /// <summary>Gives up the archives and the second check of signatures. Those that are not released are fixed keys, and stay.</summary>
    private static Design Released(Design design) => design
        .WithContainers(c => DiskFootprint.Archives(c) ? c with { Follow = StreamContent.Headers } : c)
        .With(e => e with { Crypto = e.Crypto with { Verify = VerifyAt.Ingress } });

    /// <summary>Balances take less memory than a cache of all accounts, so that cache is for accounts that must stay on disk. Records
    /// need a cache wherever the accounts are. Their checkpoints are frequent, and so gain little from being whole.</summary>
    private static IEnumerable<Change> States(ExperimentDefinition scenario, PlanRules rules)
    {
        if (scenario.RecordLimits().HasRecords)
        {
            Change[] places = MayMoveBalances(scenario) ? [AsStated, InMemory] : [AsStated];
            Change[] caches = [AsStated, Caches(ContainerSizes.IndexCache), Caches(ContainerSizes.WholeCache)];
            return from place in places from cache in caches select All(place, cache);
        }
        if (!MayMoveBalances(scenario))
            return [AsStated];
        if (scenario.Storage.IsOnDisk && rules.Fixes("storage.state"))
            return [AsStated, Caches(ContainerSizes.WholeCache)];
        Change whole = InMemoryWithWholeCheckpoints(scenario);
        return scenario.Workload.Accounts.Count > SearchConstants.ManyAccounts ? [AsStated, whole, InMemory] : [AsStated, whole];
    }

    /// <summary>From the quickest to the one with the fewest writes, which suits disks with slow syncs.</summary>
    private static IEnumerable<Change> Paces(DesignSpace space)
    {
        ExperimentDefinition scenario = space.Now.Experiment;
        double? budgetMs = TimerBudgetMs(scenario, space.Target);
        double appendMs = Math.Min(AppendDelayMsMax, Math.Floor((budgetMs ?? double.PositiveInfinity) / 4));
        // Without a limit on finality, nothing would say when a batch has waited too long.
        Duration BatchWait(double takenMs) => budgetMs is null ? scenario.Batching.MaxDelay
            : Duration.FromMilliseconds(BatchDelaysMs.LastOrDefault(ms => ms + takenMs <= budgetMs, 1));
        Change Pace(DisseminationMode mode, double gatherMs) =>
            All(Dissemination(mode), BatchDelay(BatchWait(gatherMs)), AppendDelay(Duration.FromMilliseconds(gatherMs)));
        Change archives = scenario.Deployment.Containers.Any(DiskFootprint.Archives) ? WithSlowArchives : AsStated;
        Change fewestWrites = All(Pace(DisseminationMode.Leader, appendMs), archives);
        return [AsStated, Pace(DisseminationMode.Parallel, 0), Pace(DisseminationMode.Parallel, appendMs), fewestWrites];
    }

    private static Design WithSlowArchives(Design design) =>
        design.With(e => e with { Observers = e.Observers with { MaxDelay = ObserverSettings.Tree.MaxDelay } });

    /// <summary>How long timers may hold a transaction; null if the target does not limit finality. It is taken from an idle network, so
    /// that it does not depend on the rate.</summary>
    private static double? TimerBudgetMs(ExperimentDefinition scenario, PlanTarget target)
    {
        if (!target.FinalityLimits.Any())
            return null;
        ExperimentDefinition prompt = scenario with { Consensus = scenario.Consensus with { AppendDelay = Duration.Zero } };
        double left = target.FinalityLimits.Min(limit => limit.Seconds) - LatencyFloor.WithAnyLeader(prompt, tps: 1).WithoutBatching;
        return Math.Max(0, Math.Ceiling(1_000 * SearchConstants.TimerShare * left));
    }
}
