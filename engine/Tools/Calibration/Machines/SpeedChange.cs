using Aurigraph.Calibration.Fitting;
using Aurigraph.Experiment;

namespace Aurigraph.Calibration.Machines;

/// <summary>What a change of a machine's sampled speed does to the work of nodes. Signature checks follow that speed, because it is
/// sampled with one. Other work also waits for memory and the system, and follows it less.</summary>
/// <param name="Ratio">The new speed divided by the old one; above 0.</param>
public sealed record SpeedChange(double Ratio)
{
    /// <summary>Measured on one kind of machine: see "The speed of a machine" in docs/internals/methods.md.</summary>
    private const double OtherWorkExponent = 0.75;

    /// <summary>No change.</summary>
    public static SpeedChange None { get; } = new(1);

    private double CoreSpeed => Math.Pow(Ratio, OtherWorkExponent);

    /// <summary>The change from one speed to another; null if one of them is not known.</summary>
    public static SpeedChange? Between(double? from, double? to) => to / from is { } ratio ? new SpeedChange(ratio) : null;

    /// <summary>Returns an experiment whose CPU costs have changed with the speed. A contract of a mix keeps its time, since a live node
    /// spends that by the clock of its thread. The calls of a user's application are real work.</summary>
    public ExperimentDefinition On(ExperimentDefinition experiment)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        Workload workload = experiment.Workload;
        return experiment with
        {
            Costs = experiment.Costs.OnCoresOfSpeed(CoreSpeed, Ratio) with { MachineSpeed = experiment.Costs.MachineSpeed * Ratio },
            Workload = experiment.OwnApplication() is null ? workload : workload with { Mix = workload.Mix?.OnCoresOfSpeed(CoreSpeed) },
        };
    }

    /// <summary>How many times as fast the work of a CPU cost becomes.</summary>
    internal double FactorOf(CostKey cost) => cost == CostKey.VerifySignature ? Ratio : CoreSpeed;
}
