using Aurigraph.Calibration.Machines;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.Calibration;

/// <summary>The result of a calibration.</summary>
/// <param name="KernelNs">Time of one run of the reference kernel (SHA-256 over 1 MiB and a copy of 1 MiB), nanoseconds; 10th
/// percentile.</param>
/// <param name="Kernels">Time of one unit of each kernel by name, nanoseconds; 10th percentile. Sorted by name.</param>
/// <param name="Costs">The costs, in the order of cost tables.</param>
public sealed record CalibrationResult(double KernelNs, IReadOnlyDictionary<string, double> Kernels, IReadOnlyList<MeasuredCost> Costs)
{
    /// <summary>So many rounds give good figures. With fewer, the timed costs get a higher uncertainty.</summary>
    public const int RoundsTarget = 30;

    /// <summary>With fewer rounds than this, other programs left the calibration too little CPU time. An idle Xeon of 2 GHz completes
    /// about 20.</summary>
    internal const int RoundsOfBusyMachine = 12;

    /// <summary>Measured figures that have no key in cost tables, in the order of measurement.</summary>
    public IReadOnlyList<MeasuredFact> Facts { get; init; } = [];

    /// <summary>The times of the user's application; null without one.</summary>
    public ApplicationCosts? Application { get; init; }

    /// <summary>The speed of the machine at which the costs apply; null if no live run has measured it.</summary>
    public CalibratedSpeed? Speed { get; init; }

    /// <summary>How many rounds over the CPU costs were made.</summary>
    public int Rounds => Costs.Where(c => c.Ratio is not null).Select(c => c.Samples).DefaultIfEmpty().Max();
}
