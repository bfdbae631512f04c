using Aurigraph.Node.Ports;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>A fault that delivers some control messages twice.</summary>
/// <param name="kernel">Delivers the copies.</param>
/// <param name="generator">Chooses the messages and the delays of their copies.</param>
/// <param name="share">Part of the messages that are repeated, in (0, 1].</param>
/// <param name="delay">Longest delay of a copy.</param>
internal sealed class MessageRepeater(Kernel kernel, SeededGenerator generator, double share, Duration delay)
{
    /// <summary>A message was delivered; perhaps delivers it again later.</summary>
    internal void OnDelivered(NodeId from, NetworkMessage message, NodeIncarnation to)
    {
        if (generator.NextDouble() < share)
            kernel.PostAfter(generator.NextDuration(Duration.Zero, delay), new Copy(from, message, to));
    }

    private sealed class Copy(NodeId from, NetworkMessage message, NodeIncarnation to) : IKernelEvent
    {
        public void Fire(long argument)
        {
            if (!to.IsClosed)
                to.Receiver.Receive(from, message, TrafficClass.Control);
        }
    }
}
