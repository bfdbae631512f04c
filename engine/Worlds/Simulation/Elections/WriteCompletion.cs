using Aurigraph.Consensus.Durability;
using Aurigraph.Simulation.Time;

namespace Aurigraph.Simulation.Elections;

/// <summary>Tells a server that a write is durable.</summary>
internal sealed class WriteCompletion(ElectionServer writer, DurableWrite write) : IKernelEvent
{
    /// <inheritdoc/>
    public void Fire(long argument) => writer.Written(write);
}
