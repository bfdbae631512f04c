using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios.Costs;
using Aurigraph.Testbed.Hosts;

namespace Aurigraph.Calibration.Calibrating;

/// <summary>Compares a host with the machine of the reference costs.</summary>
public sealed record ComparisonJob : IHostJob<MeasuredMachine>
{
    /// <inheritdoc/>
    public MeasuredMachine Run(string folder, IProgressDisplay display, CancellationToken cancellation)
    {
        display.Say("Measuring the speed of its cores.");
        return MachineComparison.Run(CostTableFile.Reference.Kernel, MachineComparison.UsualTime, _ => { }, cancellation);
    }
}
