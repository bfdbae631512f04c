namespace Aurigraph.Simulation.Network;

/// <summary>A link with its own bandwidth in one direction, shared by all traffic between two regions or nodes.</summary>
public sealed class SharedLink
{
    internal SharedLink(string from, string to, Lane lane) => (From, To, Lane) = (from, to, lane);

    /// <summary>The region or node at which the traffic starts.</summary>
    public string From { get; }

    /// <summary>The region or node at which the traffic ends.</summary>
    public string To { get; }

    /// <summary>Traffic on the link up to now.</summary>
    public LaneUsage Usage => Lane.Usage();

    internal Lane Lane { get; }

    /// <inheritdoc/>
    public override string ToString() => $"{From} to {To}";
}
