using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds the <see cref="BestSettings"/> of a scenario. Formulas propose candidates, and the most promising one has its knee
/// measured. The others then challenge it: each is offered a little more than that knee, and takes its place if it sustains that load.
/// The <see cref="DesignJudge"/> gives the winner its figures, with another seed. If that lowers its load clearly, the others may
/// challenge it once more.</summary>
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

    /// <summary>Whether the winner's knee is searched like that of a scenario. Otherwise its load from the contest is confirmed.</summary>
    public bool SearchesWinner { get; init; }

    /// <summary>Whether cores and memory may move between containers; see <see cref="Division"/>.</summary>
    public bool Divides { get; init; }

    /// <summary>The most candidates that are simulated in one contest; at least 1.</summary>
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
        peaks = [.. peaks.OrderByDescending(peak => peak.Score)];
        if (await ContestAsync(space, peaks, lucky: null, GainMin * knee, cancellation).ConfigureAwait(false) is not { } winner)
            return null;
        Confirmed confirmed = await ConfirmAsync(winner, knee, cancellation).ConfigureAwait(false);
        if (Lead * confirmed.Tps < winner.Knee)
        {
            // The winner was lucky, so the others had to beat a load that it does not sustain.
            double toBeat = Math.Max(GainMin * knee, Lead * confirmed.Tps);
            if (await ContestAsync(space, peaks, winner.Candidate, toBeat, cancellation).ConfigureAwait(false) is { } second
                && await ConfirmAsync(second, knee, cancellation).ConfigureAwait(false) is var higher && higher.Tps > confirmed.Tps)
                (winner, confirmed) = (second, higher);
        }
        if (confirmed.Tps <= Lead * knee)
            return null;
        ScenarioCapacity judged = await confirmed.Judge.DescribeAsync(confirmed.Knee, cancellation).ConfigureAwait(false);
        return new BestSettings(winner.Candidate.Changes, winner.Candidate.CeilingTps, judged.RoundedTps ?? confirmed.Tps)
        {
            Experiment = winner.Experiment,
            Judged = judged,
            Finality = confirmed.Knee.Run!.Result.Finality,
        }.ComparedWith(scenario);
    }

    /// <summary>Tries candidates in turn. Returns the one with the highest knee; null if none sustains the load to beat.</summary>
    /// <remarks>A second contest begins with the challengers of the lucky winner of the first, and leaves that one out.</remarks>
    private Task<Contender?> ContestAsync(SettingsSpace space, IReadOnlyList<SettingsCandidate> peaks,
        SettingsCandidate? lucky, double lowest, CancellationToken cancellation)
    {
        var choice = new Choice<Contender>(CandidatesMax);
        double ToBeat() => Lead * choice.Best?.Knee ?? lowest;
        return choice.MakeAsync(Ranking(), TryAsync);

        IEnumerable<Contender> Ranking()
        {
            HashSet<string> taken = new(lucky is null ? [] : [lucky.Id], StringComparer.Ordinal);
            IEnumerable<SettingsCandidate> waiting = lucky is null ? peaks : Challengers(lucky);
            while (waiting.FirstOrDefault(c => CeilingShare * c.CeilingTps > ToBeat() && taken.Add(c.Id)) is { } next)
            {
                if (read(next.Changes) is { } experiment)
                    yield return new Contender(next, experiment, Knee: 0);
                if (choice.Best?.Candidate == next)
                    waiting = Challengers(next);
            }
        }

        SettingsCandidate[] Challengers(SettingsCandidate best) =>
            [.. space.WithSingleNodes(best), .. peaks, .. space.Neighbours(best).OrderByDescending(other => other.Score)];

        async Task<(Contender, bool)> TryAsync(Contender next)
        {
            // A challenger usually loses, and one probe at the load to beat shows that.
            double guess = choice.Best is null && lucky is null
                ? next.Candidate.TimelyTps / TracePeak.Factor(next.Experiment.Workload) : ToBeat() / 2;
            double? knee = await KneeAsync(next.Experiment, guess, ToBeat(), next.Candidate.CeilingTps, cancellation).ConfigureAwait(false);
            return (next with { Knee = knee ?? 0 }, knee is not null);
        }
    }

    private SettingsSpace SpaceOf(ExperimentDefinition scenario, IReadOnlyList<int> groups, CancellationToken cancellation) =>
        new(new Design(scenario, groups), serviceLevel, Fixed, cancellation, Divides);

    /// <summary>The knee of a candidate, roughly; null if it is below the lowest load of interest.</summary>
    private async Task<double?> KneeAsync(
        ExperimentDefinition candidate, double guess, double lowest, double ceiling, CancellationToken cancellation)
    {
        var probe = new Trial(runner, serviceLevel) { Care = ProbeCare.Rough };
        var search = new KneeSearch(probe, new ProbeLog(), KneeSearch.DesignResolution)
        {
            Lowest = Math.Max(lowest, ceiling / 100),
            Highest = CeilingShare * ceiling,
        };
        return (await search.FindAsync(candidate, candidate.Seed, guess, cancellation).ConfigureAwait(false)).Bracket.Sustained;
    }

    /// <summary>The winner is the best of many runs with one seed, so it may owe something to luck.</summary>
    private async Task<Confirmed> ConfirmAsync(Contender winner, double knee, CancellationToken cancellation)
    {
        ExperimentDefinition design = winner.Experiment with { Seed = unchecked(winner.Experiment.Seed + 1) };
        var settings = new CapacitySettings(serviceLevel, SeedCount: 1) { Horizon = Horizon };
        var judge = new DesignJudge(runner, settings, design, new ProbeLog())
        {
            Expected = winner.Knee,
            LowestOfInterest = Lead * knee,
            IsAdvised = true,
            Confirms = !SearchesWinner,
        };
        return new Confirmed(judge, await judge.HighestAsync(cancellation).ConfigureAwait(false));
    }

    /// <summary>The judge of a winner, and the knee that it has found so far.</summary>
    private sealed record Confirmed(DesignJudge Judge, FoundKnee Knee)
    {
        public double Tps => Knee.Bracket.Sustained ?? 0;
    }

    /// <summary>A candidate with its scenario, and the knee that it has with the scenario's seed; 0 until it has won.</summary>
    private sealed record Contender(SettingsCandidate Candidate, ExperimentDefinition Experiment, double Knee);
}
