using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Finds the load that is promised for a choice of settings: its knee, rounded down and confirmed with a second seed.</summary>
/// <param name="runner">Runs the simulations.</param>
/// <param name="serviceLevel">The conditions that a load must meet.</param>
public sealed class SettingsJudge(IProbeRunner runner, IReadOnlyList<Threshold> serviceLevel)
{
    /// <summary>The factor between the first two loads of a search.</summary>
    internal const double Step = 1.07;

    /// <summary>A finer search would gain less than seeds differ.</summary>
    private const double Resolution = 1.05;

    private const int ConfirmationsMax = 6;
    private const double StepDown = 0.97;
    private const long ConfirmationWindows = 2;

    /// <summary>The load in transactions per second; null if none above a fiftieth of the guess was confirmed.</summary>
    /// <param name="design">The scenario with the settings; it fits its memory.</param>
    /// <param name="guess">The expected load, transactions per second; above 0. The search ends at four times that.</param>
    /// <param name="cancellation">Cancels the search.</param>
    /// <exception cref="OperationCanceledException">The search was cancelled.</exception>
    public async Task<double?> LoadAsync(ExperimentDefinition design, double guess, CancellationToken cancellation) =>
        await KneeAsync(design, guess, 0, 2 * guess, cancellation).ConfigureAwait(false) is { } knee
            ? (await ConfirmAsync(design, knee, cancellation).ConfigureAwait(false))?.Rate : null;

    /// <summary>The knee of a candidate; null if it is below the lowest load of interest.</summary>
    internal async Task<double?> KneeAsync(
        ExperimentDefinition candidate, double first, double lowest, double ceiling, CancellationToken cancellation)
    {
        var search = new KneeSearch(ProbeFor(candidate, ceiling, windows: 1), new ProbeLog());
        KneeBracket bracket = await search.FindAsync(candidate, candidate.Seed, first, Step, Resolution,
            Math.Max(lowest, ceiling / 100), 2 * ceiling, cancellation).ConfigureAwait(false);
        return bracket.Sustained;
    }

    /// <summary>The knee is the best of many runs with one seed, so it may owe something to luck.</summary>
    internal async Task<Probe?> ConfirmAsync(ExperimentDefinition winner, double knee, CancellationToken cancellation)
    {
        LoadProbe probe = ProbeFor(winner, knee, ConfirmationWindows);
        double rate = RoundedDown(knee);
        for (int attempt = 0; attempt < ConfirmationsMax; attempt++)
        {
            Probe answer = await probe.AskAsync(winner, rate, unchecked(winner.Seed + 1), cancellation).ConfigureAwait(false);
            if (answer.IsSustained)
                return answer;
            rate = RoundedDown(rate * Math.Pow(StepDown, Math.Max(1, attempt)));
        }
        return null;
    }

    /// <summary>A round load that is at most 2.5 % lower.</summary>
    internal static double RoundedDown(double tps)
    {
        double power = Math.Pow(10, Math.Floor(Math.Log10(tps)));
        double step = power * (tps / power) switch { < 2 => 0.02, < 4 => 0.05, _ => 0.1 };
        return SteadyLoad.Rounded(Math.Floor((tps / step) + 1e-9) * step);
    }

    private LoadProbe ProbeFor(ExperimentDefinition candidate, double tps, long windows)
    {
        Duration window = DesignTrial.FirstWindow(candidate, tps) * windows;
        return LoadProbe.Covering(runner, serviceLevel, window);
    }
}
