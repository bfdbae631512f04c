using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Bodies;

namespace Aurigraph.Node.Consensus;

/// <summary>Takes memory for bodies from the container.</summary>
internal sealed class BodyMemory(IMemoryPort memory) : IBodyMemory
{
    /// <inheritdoc/>
    public bool TryTake(long bytes) => memory.TryTake(MemoryAccount.Bodies, bytes);

    /// <inheritdoc/>
    public void Release(long bytes) => memory.Release(MemoryAccount.Bodies, bytes);
}
