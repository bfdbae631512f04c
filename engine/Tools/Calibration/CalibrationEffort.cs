using Aurigraph.Calibration.Calibrating;

namespace Aurigraph.Calibration;

/// <summary>How much time a calibration may take.</summary>
/// <param name="Rounds">The largest number of rounds over all CPU costs.</param>
/// <param name="ProcessorTime">Time for the CPU costs, including preparation. After eight rounds, measuring stops as soon as it is used
/// up.</param>
/// <param name="KernelTime">Time for running the kernels in turn, for comparisons with other machines.</param>
/// <param name="DiskSamples">The largest number of samples for each cost of disk, log and state store.</param>
/// <param name="DiskTime">Time for these samples. They are taken in rounds, and a round is always completed.</param>
public sealed record CalibrationEffort(int Rounds, TimeSpan ProcessorTime, TimeSpan KernelTime, int DiskSamples, TimeSpan DiskTime)
{
    /// <summary>How long a calibration takes unless the user asks for more, in minutes.</summary>
    public const int UsualMinutes = 10;

    /// <summary>The longest calibration, in minutes.</summary>
    public const int MinutesMax = 120;

    /// <summary>Takes about 40 s, even on a busy machine. The reference networks need the rest of ten minutes.</summary>
    public static CalibrationEffort Full { get; } =
        new(300, TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(5), 30, TimeSpan.FromSeconds(12));

    /// <summary>Takes about 30 s, for a table that serves one comparison.</summary>
    public static CalibrationEffort Short { get; } =
        new(CalibrationResult.RoundsTarget, TimeSpan.FromSeconds(30), TimeSpan.Zero, 8, TimeSpan.FromSeconds(5));

    /// <summary>The shortest calibration that still measures everything, for tests.</summary>
    public static CalibrationEffort Quick { get; } = new(2, TimeSpan.FromSeconds(60), TimeSpan.Zero, 2, TimeSpan.FromSeconds(30));

    /// <summary>Time for all reference networks.</summary>
    internal TimeSpan NetworkTime { get; init; } = TimeSpan.FromSeconds(ReferenceSchedule.BudgetSeconds);

    /// <summary><see cref="Full"/>, with every part stretched in proportion.</summary>
    /// <param name="minutes">The time for the whole calibration, from <see cref="UsualMinutes"/> to <see cref="MinutesMax"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">It is outside that range.</exception>
    public static CalibrationEffort Lasting(int minutes)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(minutes, UsualMinutes);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(minutes, MinutesMax);
        double stretch = (double)minutes / UsualMinutes;
        return Full with
        {
            ProcessorTime = Full.ProcessorTime * stretch,
            KernelTime = Full.KernelTime * stretch,
            DiskTime = Full.DiskTime * stretch,
            NetworkTime = Full.NetworkTime * stretch,
        };
    }
}
