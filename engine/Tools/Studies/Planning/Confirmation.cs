using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Studies.Planning;

/// <summary>Simulates designs until one holds. Closed forms have no queues, so a design that fails is planned again with a larger
/// <see cref="Margin"/>. Thread-safe.</summary>
/// <param name="study">Reads the designs, and has the rules.</param>
/// <param name="runner">Runs the simulations; null for none.</param>
internal sealed class Confirmation(PlanStudy study, IProbeRunner? runner)
{
    private const double SlowerCores = 1.15;
    private const double ShortBatchSeconds = 0.01;

    /// <summary>Percentiles differ by a few percent between seeds.</summary>
    private const double FinalityShare = 0.95;

    /// <summary>A guess: a finality above this share of its limit leaves no room for a loss.</summary>
    private const double TightFinalityShare = 0.75;

    private readonly List<Plan> _failed = [];

    /// <summary>The most designs that one search simulates.</summary>
    public int AttemptsMax { get; init; } = 8;

    /// <summary>Whether a design must show the margin of a recommendation in its runs.</summary>
    public Func<Plan, bool> NeedsMargin { get; init; } = _ => false;

    /// <summary>The designs that failed, in order. Read it only while no search runs.</summary>
    public IReadOnlyList<Plan> Failed => _failed;

    /// <summary>Returns the first design that is confirmed, or else the last that was tried. A design without a trial was not
    /// simulated.</summary>
    public async Task<Plan> RunAsync(Func<Margin, Plan> find)
    {
        PlanRules rules = study.Planner.Rules;
        Plan? last = null;
        Margin? margin = Margin.Usual;
        for (int attempt = 0; margin is not null && attempt < AttemptsMax; margin = After(margin, last!))
        {
            Plan plan = find(margin);
            if (plan.Outcome == PlanOutcome.Forbidden && last?.Margin.Generous() is { } generous
                && generous.Tight.Count > margin.Tight.Count)
                plan = find(margin = generous);
            if (plan.Outcome == PlanOutcome.Forbidden || runner is null)
                return last ?? plan;
            if (last is not null && plan.Changes.SequenceEqual(last.Changes))
                continue;
            attempt++;
            try
            {
                last = plan with { Trial = await TryAsync(runner, plan).ConfigureAwait(false) };
            }
            catch (OperationCanceledException) when (rules.Deadline.IsCancellationRequested)
            {
                return plan;
            }
            if (last.Trial!.IsConfirmed)
                break;
            lock (_failed)
                _failed.Add(last);
        }
        return last!;
    }

    private static string Slower(string key, double speed) => FormattableString.Invariant($"machine.{key}={speed / SlowerCores:0.######}");

    /// <summary>More nodes, shorter batches or a disk with shorter syncs, if a run points to that; else more of the hardware.</summary>
    private Margin? After(Margin margin, Plan failed)
    {
        if (NeedsMargin(failed)
            && margin.Relieving(failed.Experiment, failed.Trial!.Decisive.Bottleneck, study.Planner.Rules.UtilisationMax) is { } relieved)
            return relieved;
        double delay = failed.Experiment.Batching.MaxDelay.Seconds;
        if (NeedsMargin(failed) && delay > ShortBatchSeconds && delay < margin.BatchSecondsBelow && IsSlowByItsBatches(failed)
            && !study.Planner.Rules.Fixes("batching.maxDelay"))
            return margin with { BatchSecondsBelow = delay };
        IEnumerable<DiskSpeed> classes = study.Planner.Rules.Prices.Disks.Select(disk => disk.Speed);
        var bought = DiskModel.Of(failed.Experiment.Costs);
        double shorter = bought.SyncLatency.Seconds / 2;
        bool isDiskAtFault = failed.Trial!.Decisive.Bottleneck.Resource == "disk" && classes.Any(disk => disk.Model == bought);
        return isDiskAtFault && shorter < margin.SyncSecondsMax && classes.Any(disk => disk.SyncSeconds.Value < shorter)
            ? margin with { SyncSecondsMax = shorter } : margin.After(failed.Experiment, failed.Trial.Decisive);
    }

    /// <summary>Large batches queue behind each other, which the lower bound of finality does not see. They are at fault if a limit fails
    /// while no resource is too busy, or if finality is near its limit even before a loss.</summary>
    private bool IsSlowByItsBatches(Plan failed)
    {
        DesignTrial trial = failed.Trial!;
        bool wasTight = trial.Losses.Count > 0 && trial.Experiment.Thresholds.Zip(trial.Result.Thresholds)
            .Any(limit => limit.First.LimitedFinality is not null && limit.Second.Actual > TightFinalityShare * limit.First.Limit);
        return trial.Decisive.Thresholds.Any(threshold => !threshold.Passed)
            && (wasTight || trial.Decisive.Bottleneck.Utilisation < study.Planner.Rules.UtilisationMax);
    }

    private async Task<DesignTrial> TryAsync(IProbeRunner probes, Plan plan)
    {
        (PlanRules rules, ScenarioReading design) = (study.Planner.Rules, study.Read(plan));
        if (!NeedsMargin(plan))
            return await DesignTrial.RunAsync(probes, design.Experiment!, plan.Target, rules).ConfigureAwait(false);
        DesignTrial whole = await DesignTrial.WholeAsync(probes, design.Experiment!, plan.Target, rules).ConfigureAwait(false);
        whole = whole.Within(rules.UtilisationMax);
        if (!whole.IsConfirmed)
            return whole;
        DesignTrial stressed = await StressAsync(probes, plan, design).ConfigureAwait(false);
        if (!stressed.IsConfirmed)
            return stressed with { Failure = $"with 15 % more CPU time and limits 5 % tighter, {stressed.Failure}" };
        // Losses that stay within the utilisation on slower cores need not run again on the stated ones.
        return stressed.Within(rules.UtilisationMax).IsConfirmed ? whole with { Losses = stressed.Losses }
            : (await whole.WithLossesAsync(probes, plan.Target, rules).ConfigureAwait(false)).Within(rules.UtilisationMax);
    }

    /// <summary>Draws have no queues, so a margin of finality shows only in runs: with slower cores and another seed.</summary>
    private Task<DesignTrial> StressAsync(IProbeRunner probes, Plan plan, ScenarioReading design)
    {
        ExperimentDefinition stated = design.Experiment!;
        string[] speeds = [Slower("coreSpeed", stated.Machine.CoreSpeed), Slower("cryptoSpeed", stated.Machine.CryptoSpeed)];
        ExperimentDefinition slower = ScenarioReader.ReadText(design.ResolvedYaml, "design.yaml", speeds).Experiment
            ?? throw new CapacityException(stated.Name, "its cores cannot be made slower for a trial; raise the speeds in `machine`");
        Threshold[] limits =
            [.. plan.Target.Conditions.Select(c => c.LimitedFinality is null ? c : c with { Limit = FinalityShare * c.Limit })];
        return DesignTrial.RunAsync(probes, slower with { Seed = stated.Seed ^ 0x100 }, plan.Target with { Conditions = limits },
            study.Planner.Rules);
    }
}
