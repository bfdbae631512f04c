using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Study;

/// <summary>A live run beside the simulation of the same load at full size. Rates are transactions per second at full speed.</summary>
public sealed record ConfirmingRun
{
    /// <summary>How far the share of a steady load may be from the intended one. Mean speeds are not more exact than this.</summary>
    private const double KneeShareTolerance = 0.03;

    /// <summary>The real nodes; fewer than the design has if a slice of it ran.</summary>
    public required int Nodes { get; init; }

    /// <summary>Whether the run ended before the state store had settled, which makes it too favourable.</summary>
    public bool HasYoungStore { get; init; }

    /// <summary>The load, divided by the projected knee at the measured speed.</summary>
    public required double KneeShare { get; init; }

    /// <summary>Whether the run shows if the nodes sustain <see cref="LiveConfirmation.SteadyShare"/> of the knee. When the machine
    /// changes its speed, they may pass a lighter load or fail a heavier one, and neither says anything.</summary>
    public bool DecidesSteadyLoad => IsSustained ? KneeShare >= LiveConfirmation.SteadyShare - KneeShareTolerance
        : KneeShare <= LiveConfirmation.SteadyShare + KneeShareTolerance;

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
