using Aurigraph.Experiment;
using Aurigraph.Runs.Progress;
using Aurigraph.Testbed.Hosts;

namespace Aurigraph.Calibration.Calibrating;

/// <summary>Calibrates a host.</summary>
/// <param name="For">The experiment whose costs are needed soon; null for all costs, at full effort.</param>
public sealed record CalibrationJob(ExperimentDefinition? For) : IHostJob<MachineCalibration>
{
    /// <inheritdoc/>
    public MachineCalibration Run(string folder, IProgressDisplay display, CancellationToken cancellation)
    {
        display.Say("Measuring its costs, in up to 10 minutes.");
        return MachineCalibration.For(For, folder, display, cancellation);
    }
}
