using Aurigraph.Units;

namespace Aurigraph.Simulation.Memory;

/// <summary>
/// The memory of a host. It limits the containers together, in addition to their own limits.
/// <para>If an allocation would exceed it, the container that asks is refused. In kill mode that container dies, however much memory others
/// hold.</para>
/// <para>Not modelled: swap.</para>
/// </summary>
/// <param name="limit">The memory available to containers: that of the host without what infrastructure reserves.</param>
public sealed class HostMemory(ByteCount limit)
{
    private readonly List<ContainerMemory> _containers = [];
    private long _used;
    private long _reserved;

    /// <summary>The memory available to containers.</summary>
    public ByteCount Limit { get; } = limit;

    /// <summary>Bytes held now.</summary>
    public ByteCount Used => new(_used);

    /// <summary>The most bytes held at one time.</summary>
    public ByteCount Peak { get; private set; }

    /// <summary>Bytes that can still be allocated.</summary>
    internal long Free => Limit.Bytes - _used;

    /// <summary>An equal part of <see cref="Free"/> for each container.</summary>
    internal long FreePerContainer => Free / _containers.Count;

    /// <summary>Reserves what a container allocates before its first transaction. Containers reserve in deployment order.</summary>
    /// <returns>False when it does not fit beside earlier containers; nothing is reserved then.</returns>
    internal bool TryReserve(ByteCount bytes)
    {
        if (bytes.Bytes > Limit.Bytes - _reserved)
            return false;
        _reserved += bytes.Bytes;
        return true;
    }

    /// <summary>The bytes not reserved by any container yet.</summary>
    internal ByteCount Unreserved => new(Limit.Bytes - _reserved);

    /// <summary>Checks that the host counts exactly the bytes that its containers hold.</summary>
    /// <exception cref="InvariantException">The numbers differ.</exception>
    public void CheckConservation() =>
        Conservation.RequireEqual("bytes that the containers hold", _used, _containers.Sum(c => c.Used.Bytes));

    /// <summary>Adds a container that uses this memory.</summary>
    internal void Add(ContainerMemory container) => _containers.Add(container);

    /// <summary>Allocates bytes; a negative number frees them.</summary>
    internal void Add(long bytes)
    {
        _used += bytes;
        if (_used > Peak.Bytes)
            Peak = new ByteCount(_used);
    }
}
