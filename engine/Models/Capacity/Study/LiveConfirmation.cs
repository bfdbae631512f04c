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
    public bool Confirms => Overload is { HasSameBottleneck: true, Error: >= -ErrorMax and <= ErrorMax }
        && Steady is { IsSustained: true, DecidesSteadyLoad: true };
}
