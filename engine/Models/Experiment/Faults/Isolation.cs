namespace Aurigraph.Experiment.Faults;

/// <summary>The rule of <see cref="IsolateFault"/>, which both worlds follow.</summary>
public static class Isolation
{
    /// <summary>Whether a path is cut. One with both ends inside the target never is.</summary>
    /// <param name="direction">Which traffic of the target is cut.</param>
    /// <param name="startsInside">Whether the sender belongs to the target.</param>
    /// <param name="endsInside">Whether the receiver does.</param>
    public static bool Cuts(this TrafficDirection direction, bool startsInside, bool endsInside) =>
        startsInside != endsInside && direction != (startsInside ? TrafficDirection.Inbound : TrafficDirection.Outbound);
}
