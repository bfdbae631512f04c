using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds the <see cref="BestSettings"/> of a scenario. Formulas rank the candidates, and the <see cref="DesignJudge"/> finds the
/// knee of the most promising one. The others then challenge it: each is offered a little more than that knee in a short run. One that
/// sustains the load is judged with another seed, because the best of many runs may owe something to luck, and takes its place if it
/// passes again.</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="serviceLevel">The conditions that a load must meet.</param>
/// <param name="read">Reads the scenario with some changes, so that a written file means what was simulated. Returns null if the changes
/// give no valid scenario.</param>
public sealed class SettingsSearch(
    IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel, Func<IReadOnlyList<PlanChange>, ExperimentDefinition?> read)
{
    /// <summary>Settings must beat the scenario by this factor to be worth a change.</summary>
    private const double GainMin = 1.08;

    /// <summary>A challenger must beat the best candidate by this factor.</summary>
    private const double Lead = 1.07;

    /// <summary>No candidate is offered more than this share of its ceiling. Closer to it, a probe takes several times as long to decide,
    /// and gains less than the resolution.</summary>
    private const double CeilingShare = 0.96;

    /// <summary>Keys that keep their values; see <see cref="PlanRules.Fixed"/>.</summary>
    public IReadOnlyList<string> Fixed { get; init; } = [];

    /// <summary>How long a load must hold; see <see cref="CapacitySettings.Horizon"/>.</summary>
    public Duration? Horizon { get; init; }

    /// <summary>Whether the knee of a winner is searched like a scenario's. Otherwise the expected load is only confirmed.</summary>
    public bool SearchesWinner { get; init; }

    /// <summary>Whether cores and memory may move between containers; see <see cref="Division"/>.</summary>
    public bool Divides { get; init; }

    /// <summary>The most candidates that are simulated; at least 1.</summary>
    public int CandidatesMax { get; init; } = 10;

    /// <summary>What the best candidate sustains by formulas, in transactions per second; 0 if there is none.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="groups">The number of containers of each of its entries.</param>
    /// <param name="cancellation">Cancels the calculation.</param>
    /// <exception cref="OperationCanceledException">The calculation was cancelled.</exception>
    public double Estimate(ExperimentDefinition scenario, IReadOnlyList<int> groups, CancellationToken cancellation) =>
        SpaceOf(scenario, groups, cancellation).Peaks().Select(peak => peak.Score).DefaultIfEmpty().Max();

    /// <summary>Runs the search.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="groups">The number of containers of each of its entries.</param>
    /// <param name="knee">Its knee, or the high end of its range, transactions per second; 0 if it sustains no load.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>Null if no settings sustain at least 8 % more than the scenario.</returns>
    /// <exception cref="OperationCanceledException">The search was cancelled.</exception>
    public async Task<BestSettings?> FindAsync(
        ExperimentDefinition scenario, IReadOnlyList<int> groups, double knee, CancellationToken cancellation)
    {
        SettingsSpace space = SpaceOf(scenario, groups, cancellation);
        IReadOnlyList<SettingsCandidate> peaks = await Task.Run(space.Peaks, cancellation).ConfigureAwait(false);
        var choice = new Choice<Contender>(CandidatesMax);
        double ToBeat() => Lead * choice.Best?.Tps ?? GainMin * knee;
        IEnumerable<Contender> ranking = Ranking(space, [.. peaks.OrderByDescending(peak => peak.Score)], choice, ToBeat);
        Contender? winner = await choice
            .MakeAsync(ranking, next => TryAsync(next, ToBeat(), isFirst: choice is { Best: null, Failed: [] }, cancellation))
            .ConfigureAwait(false);
        if (winner is not { Judge: { } judge, Knee: { Run.Result.Finality: var finality } found })
            return null;
        ScenarioCapacity judged = await judge.DescribeAsync(found, cancellation).ConfigureAwait(false);
        return new BestSettings(winner.Candidate.Changes, winner.Candidate.CeilingTps, judged.RoundedTps ?? winner.Tps)
        {
            Experiment = winner.Experiment,
            Judged = judged,
            Finality = finality,
        }.ComparedWith(scenario);
    }

    /// <summary>The candidates whose ceilings allow the load to beat: the peaks of the formulas, and the neighbours of the best.</summary>
    private IEnumerable<Contender> Ranking(SettingsSpace space, SettingsCandidate[] peaks, Choice<Contender> choice, Func<double> toBeat)
    {
        HashSet<string> taken = new(StringComparer.Ordinal);
        SettingsCandidate[] waiting = peaks;
        while (Array.Find(waiting, candidate => CeilingShare * candidate.CeilingTps > toBeat() && taken.Add(candidate.Id)) is { } next)
        {
            if (read(next.Changes) is { } experiment)
                yield return new Contender(next, experiment);
            if (choice.Best?.Candidate == next)
                waiting = [.. space.WithSingleNodes(next), .. peaks, .. space.Neighbours(next).OrderByDescending(other => other.Score)];
        }
    }

    private async Task<(Contender, bool)> TryAsync(Contender next, double toBeat, bool isFirst, CancellationToken cancellation)
    {
        (ExperimentDefinition design, double highest) = (next.Experiment, CeilingShare * next.Candidate.CeilingTps);
        double? expected = Math.Min(next.Candidate.TimelyTps, highest)
            / TracePeak.Factor(design.Workload) / BurstPeak.Factor(design, new PlanTarget(highest, serviceLevel));
        if (!isFirst)
        {
            // A challenger usually loses, and one probe at the load to beat shows that.
            var brief = new Trial(runner, serviceLevel) { Care = ProbeCare.Rough };
            var rough = new KneeSearch(brief, new ProbeLog(), KneeSearch.DesignResolution)
            {
                Lowest = Math.Max(toBeat, highest / 100),
                Highest = highest,
            };
            expected = (await rough.FindAsync(design, design.Seed, toBeat / 2, cancellation).ConfigureAwait(false)).Bracket.Sustained;
        }
        if (expected is null)
            return (next, false);
        var settings = new CapacitySettings(serviceLevel, SeedCount: 1) { Horizon = Horizon };
        var judge = new DesignJudge(runner, settings, design with { Seed = unchecked(design.Seed + 1) }, new ProbeLog())
        {
            Expected = expected,
            LowestOfInterest = toBeat,
            IsAdvised = true,
            Confirms = !SearchesWinner,
        };
        Contender judged = next with { Judge = judge, Knee = await judge.HighestAsync(cancellation).ConfigureAwait(false) };
        return (judged, judged.Tps > 0);
    }

    private SettingsSpace SpaceOf(ExperimentDefinition scenario, IReadOnlyList<int> groups, CancellationToken cancellation) =>
        new(new Design(scenario, groups), serviceLevel, Fixed, cancellation, Divides);

    /// <summary>A candidate with its scenario. Once it has been judged, it also has its judge and its knee.</summary>
    private sealed record Contender(SettingsCandidate Candidate, ExperimentDefinition Experiment)
    {
        public DesignJudge? Judge { get; init; }

        public FoundKnee? Knee { get; init; }

        public double Tps => Knee?.Bracket.Sustained ?? 0;
    }
}
