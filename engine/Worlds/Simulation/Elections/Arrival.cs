using Aurigraph.Consensus.Messages;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Elections;

/// <summary>Delivers a message to a server.</summary>
internal sealed class Arrival(ElectionServer receiver, ProtocolMessage message) : IKernelEvent
{
    /// <inheritdoc/>
    public void Fire(long argument) => receiver.Receive(message);
}
