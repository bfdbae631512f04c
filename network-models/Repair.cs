using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>The repair of a piece of a stream that has lost packets. They are repaired in parallel, so the slowest decides.</summary>
public sealed class Repair
{
    internal Repair()
    {
    }

    /// <summary>When the last missing packet leaves the sender for the last time, if nothing more is sent. Each later
    /// <see cref="LossRecovery.Send"/> can bring that forward, but never to before its own start. So a time that has been reached is
    /// final.</summary>
    public VirtualTime At => Packets.Max(packet => packet.RepairedAt);

    internal List<LostPacket> Packets { get; } = [];
}
