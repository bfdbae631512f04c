using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Study;

/// <summary>What real processes on emulated hardware made of a knee. What an overloaded network commits is not the load that it sustains,
/// so there is a run for each.</summary>
public sealed record LiveConfirmation
{
    /// <summary>The largest error of the projection that still confirms it.</summary>
    public const double ErrorMax = 0.15;

    /// <summary>The share of the knee that real nodes must sustain.</summary>
    public const double SteadyShare = 0.9;

    /// <summary>The run above the knee; null if it gave no valid result.</summary>
    public ConfirmingRun? Overload { get; init; }

    /// <summary>The run just below the knee; null if it gave no valid result.</summary>
    public ConfirmingRun? Steady { get; init; }

    /// <summary>Sentences on why a run is missing; null if both are there.</summary>
    public string? Obstacle { get; init; }

    /// <summary>Whether the obstacle is a violation of safety.</summary>
    public bool IsUnsafe { get; init; }

    /// <summary>Whether the overload matched its projection in rate and bottleneck, and the load below the knee was sustained.</summary>
    public bool Confirms =>
        this is { Overload: { HasSameBottleneck: true, Error: >= -ErrorMax and <= ErrorMax }, Steady.IsSustained: true };
}

/// <summary>A live run beside the simulation of the same load at full size. Rates are transactions per second at full speed.</summary>
public sealed record ConfirmingRun
{
    /// <summary>The factor by which it was slowed; at least 1.</summary>
    public required double Slowdown { get; init; }

    /// <summary>The length of its load at full speed, in seconds.</summary>
    public required double Seconds { get; init; }

    /// <summary>The speed of the machine; above 0, and 1 is the reference core.</summary>
    public required double MachineSpeed { get; init; }

    /// <summary>The load.</summary>
    public required double OfferedTps { get; init; }

    /// <summary>What the real nodes committed; above 0.</summary>
    public required double CommittedTps { get; init; }

    /// <summary>The share of the submitted transactions that they rejected, from 0 to 1.</summary>
    public double RejectedShare { get; init; }

    /// <summary>Whether they kept up with the load.</summary>
    public required bool IsSustained { get; init; }

    /// <summary>What the simulation commits with the cores of the design.</summary>
    public required double BlindTps { get; init; }

    /// <summary>What it commits with cores of the measured speed.</summary>
    public required double ProjectedTps { get; init; }

    /// <summary>The busiest resource of the live run.</summary>
    public required Bottleneck Bottleneck { get; init; }

    /// <summary>The busiest resource of the simulation at the measured speed.</summary>
    public required Bottleneck ProjectedBottleneck { get; init; }

    /// <summary>Whether both are the same resource of the same role.</summary>
    public required bool HasSameBottleneck { get; init; }

    /// <summary>A sentence for each budget that was not enforced.</summary>
    public IReadOnlyList<string> Gaps { get; init; } = [];

    /// <summary>The error of <see cref="ProjectedTps"/>: 0.1 if it is 10 % too high.</summary>
    public double Error => (ProjectedTps / CommittedTps) - 1;
}
