using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds the <see cref="BestSettings"/> of a scenario. Formulas propose candidates, and the most promising one has its knee
/// measured. The others then challenge it: each is offered a little more than that knee, and takes its place if it sustains that load.
/// A run with another seed confirms the winner. If that lowers its load clearly, the others may challenge it once more.</summary>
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
    private const double Lead = SettingsJudge.Step;

    /// <summary>A knee is seldom above this share of its ceiling.</summary>
    private const double CeilingShare = 0.97;

    private const double FirstShare = 0.9;
    private const int CandidatesMax = 10;

    private readonly SettingsJudge _judge = new(runner, serviceLevel);

    /// <summary>Keys that keep their values; see <see cref="PlanRules.Fixed"/>.</summary>
    public IReadOnlyList<string> Fixed { get; init; } = [];

    /// <summary>Runs the search.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="groups">The number of containers of each of its entries.</param>
    /// <param name="knee">Its knee, transactions per second; 0 if it sustains no load.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <returns>Null if no settings sustain at least 8 % more than the scenario.</returns>
    /// <exception cref="OperationCanceledException">The search was cancelled.</exception>
    public async Task<BestSettings?> FindAsync(
        ExperimentDefinition scenario, IReadOnlyList<int> groups, double knee, CancellationToken cancellation)
    {
        var space = new SettingsSpace(new Design(scenario, groups), serviceLevel, Fixed, cancellation);
        IReadOnlyList<SettingsCandidate> peaks = await Task.Run(space.Peaks, cancellation).ConfigureAwait(false);
        peaks = [.. peaks.OrderByDescending(peak => peak.Score)];
        if (await ContestAsync(space, peaks, lucky: null, GainMin * knee, cancellation).ConfigureAwait(false) is not { } winner)
            return null;
        Probe? confirmed = await ConfirmAsync(winner, cancellation).ConfigureAwait(false);
        if (confirmed is null || Lead * confirmed.Rate < winner.Knee)
        {
            // The winner was lucky, so the others had to beat a load that it does not sustain.
            double toBeat = Math.Max(GainMin * knee, Lead * (confirmed?.Rate ?? 0));
            if (await ContestAsync(space, peaks, winner.Candidate, toBeat, cancellation).ConfigureAwait(false) is { } second
                && await ConfirmAsync(second, cancellation).ConfigureAwait(false) is { } higher && higher.Rate > (confirmed?.Rate ?? 0))
                (winner, confirmed) = (second, higher);
        }
        if (confirmed is null || confirmed.Rate <= knee)
            return null;
        return new BestSettings(winner.Candidate.Changes, winner.Candidate.CeilingTps, confirmed.Rate)
        {
            Experiment = winner.Experiment,
            Finality = confirmed.Finality,
            GivesUp = [.. GivenUp.Between(scenario, winner.Experiment).Select(loss => loss.Text)],
        };
    }

    private static List<SettingsCandidate> Challengers(
        SettingsSpace space, IReadOnlyList<SettingsCandidate> peaks, SettingsCandidate best) =>
        [.. space.WithSingleNodes(best), .. peaks, .. space.Neighbours(best).OrderByDescending(other => other.Score)];

    /// <summary>Tries candidates in turn. Returns the one with the highest knee; null if none sustains the load to beat.</summary>
    /// <remarks>A second contest begins with the challengers of the lucky winner of the first, and leaves that one out.</remarks>
    private async Task<Winner?> ContestAsync(SettingsSpace space, IReadOnlyList<SettingsCandidate> peaks,
        SettingsCandidate? lucky, double toBeat, CancellationToken cancellation)
    {
        List<SettingsCandidate> waiting = lucky is null ? [.. peaks] : Challengers(space, peaks, lucky);
        HashSet<string> tried = new(StringComparer.Ordinal) { lucky?.Id ?? "" };
        Winner? best = null;
        while (tried.Count <= CandidatesMax && waiting.Find(c => !tried.Contains(c.Id) && CeilingShare * c.CeilingTps > toBeat) is { } next)
        {
            tried.Add(next.Id);
            if (read(next.Changes) is not { } experiment)
                continue;
            double first = best is null && lucky is null ? FirstShare * next.Score / TracePeak.Factor(experiment.Workload) : toBeat;
            if (await _judge.KneeAsync(experiment, first, toBeat, next.CeilingTps, cancellation).ConfigureAwait(false) is not { } higher)
                continue;
            (best, toBeat) = (new Winner(next, experiment, higher), Lead * higher);
            waiting = Challengers(space, peaks, next);
        }
        return best;
    }

    private Task<Probe?> ConfirmAsync(Winner winner, CancellationToken cancellation) =>
        _judge.ConfirmAsync(winner.Experiment, winner.Knee, cancellation);

    /// <summary>A candidate with its scenario, and the knee that it has with the scenario's seed.</summary>
    private sealed record Winner(SettingsCandidate Candidate, ExperimentDefinition Experiment, double Knee);
}
