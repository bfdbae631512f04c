using Aurigraph.Calibration.Kernels;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Calibration.Machines;

/// <summary>How much the speed of the machine changed during a calibration. Other guests of a host can slow a core without taking any of
/// its time, so only timing the same work again shows it.</summary>
/// <param name="Times">CPU times of a signature check, spread over the calibration, in nanoseconds; at least one.</param>
internal sealed record SpeedDrift(IReadOnlyList<double> Times)
{
    /// <summary>Guess: a drift above this share is larger than the other errors of a projection.</summary>
    private const double ShareMax = 0.15;

    /// <summary>About 0.15 s, so that the samples add little to a calibration.</summary>
    private const int SamplesPerTime = 18;

    /// <summary>A sentence for the user.</summary>
    public string Note => Invariant($"Between the networks, a signature check took {Fast / 1e3:0} to {Slow / 1e3:0} us.");

    /// <summary>Sentences for the user; null if the speed was steady.</summary>
    public string? Warning => Share <= ShareMax ? null : Invariant($"The speed of this machine changed by {Share * 100:0} % meanwhile. ")
        + "Projections from this table can be as far off, either way. Leave that much headroom, or use cores that no other guest shares.";

    private double Fast => Quantile.Of(Times, 0.1);

    private double Slow => Quantile.Of(Times, 0.9);

    private double Share => (Slow / Fast) - 1;

    /// <summary>Measures one of the <see cref="Times"/>. No node may run meanwhile.</summary>
    public static double Time()
    {
        using var check = new CheckKernel();
        return Enumerable.Range(0, SamplesPerTime).Average(_ => check.Sample());
    }
}
