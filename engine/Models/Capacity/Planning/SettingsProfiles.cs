using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;
using Aurigraph.Units;
using Change = System.Func<Aurigraph.Capacity.Planning.Design, Aurigraph.Capacity.Planning.Design>;

namespace Aurigraph.Capacity.Planning;

/// <summary>Lists the settings of regular layouts: where the accounts are, and how batches travel. The first profile keeps those of the
/// scenario.</summary>
internal static class SettingsProfiles
{
    /// <summary>The profiles that differ under the rules.</summary>
    /// <param name="space">The scenario and the rules.</param>
    /// <param name="usesReleases">Whether they give up what the rules release. That never costs more.</param>
    public static IReadOnlyList<DesignLayout> Of(DesignSpace space, bool usesReleases)
    {
        Change release = usesReleases ? Released : design => design;
        IEnumerable<DesignLayout> all =
            from state in States(space.Now.Experiment, space.Rules).Index()
            from pace in Paces(space).Index()
            select new DesignLayout(design => release(pace.Item(state.Item(design))), (state.Index, pace.Index));
        return [.. all.DistinctBy(profile => space.NameOf(space.Held(profile.From)))];
    }

    /// <summary>Gives up the archives and the second check of signatures. Those that are not released are fixed keys, and stay.</summary>
    private static Design Released(Design design) => design
        .WithContainers(c => DiskFootprint.Archives(c) ? c with { Follow = StreamContent.Headers } : c)
        .With(e => e with { Crypto = e.Crypto with { Verify = VerifyAt.Ingress } });

    /// <summary>Ordered nonces need whole checkpoints, and a network cannot change its nonces. Balances take less memory than a cache of
    /// all accounts, so that cache is for accounts that must stay on disk.</summary>
    private static Change[] States(ExperimentDefinition scenario, PlanRules rules)
    {
        Change stated = design => design, inMemory = design => design.WithState(StateMode.Memory, Design.CheckpointIntervalFor(scenario));
        if (scenario.RecordLimits().HasRecords)
            return [.. StatesWithRecords(scenario)];
        if (scenario.Storage is { Engine: StateEngine.Memory } or { Nonces: NonceRule.Ordered })
            return [stated];
        if (scenario.Storage.IsOnDisk && rules.Fixes("storage.state"))
            return [stated, WithWholeCache];
        return scenario.Workload.Accounts.Count > SearchConstants.ManyAccounts
            ? [stated, inMemory, design => design.WithState(StateMode.Memory, null)] : [stated, inMemory];
    }

    /// <summary>Records need a cache wherever the accounts are. Their checkpoints are frequent, and so gain little from being whole.
    /// </summary>
    private static IEnumerable<Change> StatesWithRecords(ExperimentDefinition scenario)
    {
        Change[] places = scenario.Storage.Nonces == NonceRule.Ordered ? [design => design]
            : [design => design, design => design.WithState(StateMode.Memory, null)];
        Change[] caches = [design => design, WithIndexCache, WithWholeCache];
        return from place in places from cache in caches select (Change)(design => cache(place(design)));
    }

    private static Design WithIndexCache(Design design) => design.WithCaches(c => ContainerSizes.IndexCache(design.Experiment, c));

    private static Design WithWholeCache(Design design) => design.WithCaches(c => ContainerSizes.WholeCache(design.Experiment, c));

    /// <summary>From the quickest to the one with the fewest writes, which suits disks with slow syncs.</summary>
    private static IEnumerable<Change> Paces(DesignSpace space)
    {
        ExperimentDefinition scenario = space.Now.Experiment;
        double? budgetMs = TimerBudgetMs(scenario, space.Target);
        double appendMs = Math.Min(SearchConstants.AppendDelayMsMax, Math.Floor((budgetMs ?? double.PositiveInfinity) / 4));
        // Without a limit on finality, nothing would say when a batch has waited too long.
        Duration BatchDelay(double takenMs) => budgetMs is null ? scenario.Batching.MaxDelay
            : Duration.FromMilliseconds(SearchConstants.BatchDelaysMs.LastOrDefault(ms => ms + takenMs <= budgetMs, 1));
        Change Pace(DisseminationMode dissemination, double gatherMs) => design => design.With(e => e with
        {
            Batching = e.Batching with { MaxDelay = BatchDelay(gatherMs) },
            Consensus = e.Consensus with { Dissemination = dissemination, AppendDelay = Duration.FromMilliseconds(gatherMs) },
        });
        Change fewestWrites = Pace(DisseminationMode.Leader, appendMs);
        bool hasArchives = scenario.Deployment.Containers.Any(DiskFootprint.Archives);
        return
        [
            design => design, Pace(DisseminationMode.Parallel, 0), Pace(DisseminationMode.Parallel, appendMs),
            design => hasArchives ? WithSlowArchives(fewestWrites(design)) : fewestWrites(design),
        ];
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
