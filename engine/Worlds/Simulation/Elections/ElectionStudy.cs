using Aurigraph.Units;

namespace Aurigraph.Simulation.Elections;

/// <summary>Repeats an election experiment and reports the distribution of the time to a new leader. The servers run the real consensus
/// core on virtual time; network and disk are plain delays, so a thousand trials take a fraction of a second. Equal settings always give
/// equal results.</summary>
public static class ElectionStudy
{
    /// <summary>Runs all trials.</summary>
    /// <param name="settings">The experiment and the number of trials.</param>
    /// <param name="cancellation">Checked between trials.</param>
    /// <exception cref="ArgumentException">The settings are invalid. The message lists all errors.</exception>
    /// <exception cref="NoLeaderException">A trial had no leader after a very large number of elections.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static ElectionDistribution Run(ElectionSettings settings, CancellationToken cancellation = default)
    {
        ArgumentNullException.ThrowIfNull(settings);
        IReadOnlyList<ElectionSettingError> errors = settings.Errors();
        if (errors.Count > 0)
        {
            throw new ArgumentException(
                $"Invalid settings: {string.Join("; ", errors.Select(f => $"{f.Setting}: {f.What}"))}.", nameof(settings));
        }
        var outcomes = new ElectionOutcome[settings.Trials];
        for (int i = 0; i < outcomes.Length; i++)
        {
            cancellation.ThrowIfCancellationRequested();
            outcomes[i] = ElectionTrial.Run(settings, i);
        }
        return new ElectionDistribution(outcomes);
    }
}
