using System.Diagnostics;
using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Runs.Progress;

/// <summary>Shows how much of the load time of a run has passed, the figures of its last second, and the faults that fire.</summary>
/// <param name="display">Where it is shown; null for nowhere.</param>
/// <param name="experiment">The running experiment.</param>
/// <param name="isLive">Whether the run goes on in real time, not in virtual time.</param>
public sealed class ProgressLine(IProgressDisplay? display, ExperimentDefinition experiment, bool isLive = false) : IDisposable
{
    private const int FaultsShown = 20;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    private readonly IProgressTask? _task = display?.Begin(experiment.Name);
    private readonly Stopwatch _sinceShown = new();
    private TimelineRow? _second;
    private int _faults;

    /// <summary>Shows the state of the run.</summary>
    public void Show(RunProgress progress)
    {
        ArgumentNullException.ThrowIfNull(progress);
        if (_task is null)
            return;
        _second = progress.Second ?? _second;
        foreach (FaultSpan fault in progress.Faults)
        {
            if (++_faults <= FaultsShown)
                _task.Note(string.Create(CultureInfo.InvariantCulture, $"{fault.StartMs / 1e3:0.0} s  {fault.Text}"));
            if (_faults == FaultsShown)
                _task.Note("Further faults are only counted.");
        }
        if (_sinceShown.IsRunning && _sinceShown.Elapsed < Pause)
            return;
        _sinceShown.Restart();
        double seconds = progress.Time.Seconds;
        _task.Show(seconds / Math.Max(1e-9, experiment.LoadTime.Seconds), Text(seconds), Facts(seconds));
    }

    /// <inheritdoc/>
    public void Dispose() => _task?.Dispose();

    private string Text(double seconds)
    {
        string time = string.Create(CultureInfo.InvariantCulture,
            $"{seconds:0.0} of {experiment.LoadTime.Seconds:0.#} s{(isLive ? "" : " virtual")}");
        return _second is not { } second ? time
            : $"{time}  {NumberFormat.Short(second.CommittedTps)} TPS  p95 {NumberFormat.Milliseconds(second.FinalityP95)}  "
                + $"backlog {NumberFormat.Short(second.InFlight)}";
    }

    private IReadOnlyList<ProgressFact> Facts(double seconds)
    {
        List<ProgressFact> facts = [Fact(isLive ? "seconds" : "virtualSeconds", seconds), Fact("of", experiment.LoadTime.Seconds)];
        if (_second is { } second)
        {
            facts.Add(Fact("committedTps", Math.Round(second.CommittedTps)));
            if (second.FinalityP95 is { } finality)
                facts.Add(Fact("finalityP95Ms", finality));
            facts.Add(Fact("backlog", second.InFlight));
        }
        if (_faults > 0)
            facts.Add(Fact("faults", _faults));
        return facts;
    }

    private static ProgressFact Fact(string key, double value) => new(key, value.ToString("0.#", CultureInfo.InvariantCulture));
}
