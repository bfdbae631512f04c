using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;

namespace Aurigraph.Studies.Planning;

/// <summary>Simulates the designs of a search in their order, until one passes. Thread-safe.</summary>
/// <param name="study">Reads the designs, and has the rules.</param>
/// <param name="runner">Runs the simulations; null for none.</param>
internal sealed class Confirmation(PlanStudy study, IProbeRunner? runner)
{
    private readonly List<Plan> _failed = [];

    /// <summary>The designs that failed, in order. Read it only while no search runs.</summary>
    public IReadOnlyList<Plan> Failed => _failed;

    private static string Stress => FormattableString.Invariant(
        $"with {SearchConstants.SlowerCores - 1:0 %} more CPU time and limits {1 - SearchConstants.TighterFinality:0 %} tighter");

    private PlanRules Rules => study.Planner.Rules;

    /// <summary>Returns the first design that is confirmed, or else the last that was tried; null if the search has none. A design
    /// without a trial was not simulated.</summary>
    /// <param name="search">The search.</param>
    /// <param name="nextWithMargin">Takes the next design that has the margin of a recommendation from that search. Its runs must show
    /// that margin too. Null to take every design, and ask for no margin.</param>
    public async Task<Plan?> RunAsync(DesignSearch search, Func<Plan?>? nextWithMargin = null)
    {
        Plan? last = null;
        for (int attempt = 0; attempt < SearchConstants.SimulationsMax && (nextWithMargin ?? search.Next)() is { } plan; attempt++)
        {
            last = await TryAsync(plan, needsMargin: nextWithMargin is not null).ConfigureAwait(false);
            if (last.Trial is not { IsConfirmed: false })
                break;
            search.Refute();
        }
        return last;
    }

    /// <summary>A design with its trial. It has none without a runner, or if the deadline passes.</summary>
    public async Task<Plan> TryAsync(Plan plan, bool needsMargin = false)
    {
        if (runner is null)
            return plan;
        try
        {
            ScenarioReading design = study.Read(plan);
            DesignTrial trial = await (needsMargin ? WithMarginAsync(runner, plan, design)
                : DesignTrial.RunAsync(runner, design.Experiment!, plan.Target, Rules)).ConfigureAwait(false);
            plan = plan with { Trial = trial };
            lock (_failed)
                _failed.AddRange(trial.IsConfirmed ? [] : [plan]);
            return plan;
        }
        catch (OperationCanceledException) when (Rules.Deadline.IsCancellationRequested)
        {
            return plan;
        }
    }

    private static string Slower(string key, double speed) =>
        FormattableString.Invariant($"machine.{key}={speed / SearchConstants.SlowerCores:0.######}");

    private async Task<DesignTrial> WithMarginAsync(IProbeRunner probes, Plan plan, ScenarioReading design)
    {
        DesignTrial whole = await DesignTrial.WholeAsync(probes, design.Experiment!, plan.Target, Rules).ConfigureAwait(false);
        whole = whole.Within(Rules.UtilisationMax);
        if (!whole.IsConfirmed)
            return whole;
        DesignTrial stressed = await StressAsync(probes, plan, design).ConfigureAwait(false);
        if (!stressed.IsConfirmed)
            return stressed with { Failure = $"{Stress}, {stressed.Failure}" };
        // Losses that stay within the utilisation on slower cores need not run again on the stated ones.
        DesignTrial withLosses = stressed.Within(Rules.UtilisationMax).IsConfirmed ? whole with { Losses = stressed.Losses }
            : (await whole.WithLossesAsync(probes, plan.Target, Rules).ConfigureAwait(false)).Within(Rules.UtilisationMax);
        return await withLosses.WithRestartAsync(probes, plan.Target, plan.Highest, Rules.Deadline).ConfigureAwait(false);
    }

    /// <summary>Draws have no queues, so a margin of finality shows only in runs: with slower cores and another seed.</summary>
    private Task<DesignTrial> StressAsync(IProbeRunner probes, Plan plan, ScenarioReading design)
    {
        ExperimentDefinition stated = design.Experiment!;
        string[] speeds = [Slower("coreSpeed", stated.Machine.CoreSpeed), Slower("cryptoSpeed", stated.Machine.CryptoSpeed)];
        ExperimentDefinition slower = ScenarioReader.ReadText(design.ResolvedYaml, "design.yaml", speeds).Experiment
            ?? throw new CapacityException(stated.Name, "its cores cannot be made slower for a trial; raise the speeds in `machine`");
        Threshold[] limits = [.. plan.Target.Conditions
            .Select(c => c.LimitedFinality is null ? c : c with { Limit = SearchConstants.TighterFinality * c.Limit })];
        return DesignTrial.RunAsync(probes, slower with { Seed = stated.Seed ^ 0x100 }, plan.Target with { Conditions = limits }, Rules);
    }
}
