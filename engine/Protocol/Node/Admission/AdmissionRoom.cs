using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Admission;

/// <summary>The one place where a node decides whether transactions fit: by their number, their sizes and its memory. The node's
/// entrance and its <see cref="AdmissionActor"/> both ask here. Thread-safe.</summary>
/// <param name="self">The node.</param>
/// <param name="settings">The limits of its mempool.</param>
/// <param name="memory">Its memory.</param>
internal sealed class AdmissionRoom(NodeId self, OriginSettings settings, IMemoryPort memory) : IAdmissionRoom
{
    private readonly Mempool _mempool = new(settings);
    private readonly Lock _gate = new();

    /// <inheritdoc cref="Mempool.FreeTransactions"/>
    public long FreeTransactions => _mempool.FreeTransactions;

    /// <inheritdoc cref="Mempool.IsFull"/>
    public bool IsFull => _mempool.IsFull;

    /// <inheritdoc cref="Mempool.IsCrowded"/>
    public bool IsCrowded => _mempool.IsCrowded;

    /// <inheritdoc/>
    public RejectionReason? TryTake(int count, long bytes)
    {
        lock (_gate)
        {
            if (count > _mempool.FreeTransactions || !_mempool.HasRoomForSizes(count, bytes))
                return RejectionReason.Overloaded;
            if (!memory.TryTake(MemoryAccount.Mempool, bytes))
                return RejectionReason.Memory;
            _mempool.Take(count, bytes);
            return null;
        }
    }

    /// <inheritdoc/>
    public void Free(int count, long bytes)
    {
        lock (_gate)
        {
            _mempool.Free(count, bytes);
            if (_mempool.Transactions < 0)
                throw new InvariantException(self, $"the mempool freed {-_mempool.Transactions} transactions more than it held");
            memory.Release(MemoryAccount.Mempool, bytes);
        }
    }
}
