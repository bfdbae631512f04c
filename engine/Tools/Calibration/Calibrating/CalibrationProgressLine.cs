using System.Diagnostics;
using Aurigraph.Runs.Progress;

namespace Aurigraph.Calibration.Calibrating;

/// <summary>Shows the progress of a calibration.</summary>
/// <param name="display">Where it is shown; null for nowhere.</param>
public sealed class CalibrationProgressLine(IProgressDisplay? display) : IDisposable
{
    private readonly Stopwatch _sinceStart = Stopwatch.StartNew();
    private readonly IProgressTask? _task = display?.Begin("calibrate");

    /// <summary>Shows the progress.</summary>
    public void Show(CalibrationProgress progress)
    {
        ArgumentNullException.ThrowIfNull(progress);
        _task?.Show(progress.Share, $"{progress.Activity}, {_sinceStart.Elapsed.TotalSeconds:0} s");
    }

    /// <inheritdoc/>
    public void Dispose() => _task?.Dispose();
}
