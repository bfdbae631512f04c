using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>Traffic that takes turns with others in a lane.</summary>
internal abstract class Flow(Lane lane, TrafficClass trafficClass)
{
    /// <summary>The lane that serves the flow.</summary>
    internal Lane Lane { get; } = lane;

    /// <summary>The class, which determines the queue of the lane.</summary>
    internal TrafficClass Class { get; } = trafficClass;

    /// <summary>Whether the flow is in a queue of its lane.</summary>
    internal bool IsListed { get; set; }

    /// <summary>The next flow in that queue.</summary>
    internal Flow? Next { get; set; }

    /// <summary>The size of the next piece; 0 when there is none or it must wait.</summary>
    internal abstract long NextPiece();

    /// <summary>The lane serves a piece from <paramref name="start"/> to <paramref name="finish"/>.</summary>
    internal abstract void PieceServed(long bytes, VirtualTime start, VirtualTime finish);
}
