using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Memory;

/// <summary>The memory port of one incarnation of a node. After the incarnation has ended, the port has no effect.</summary>
internal sealed class NodeMemory : IMemoryPort
{
    private readonly ContainerMemory _container;
    private readonly int _node;
    private bool _isCut;

    public NodeMemory(ContainerMemory container, int node)
    {
        _container = container;
        _node = node;
    }

    /// <inheritdoc/>
    public bool TryTake(MemoryAccount account, long bytes) => !_isCut && _container.TryTake(_node, account, bytes);

    /// <inheritdoc/>
    public void Release(MemoryAccount account, long bytes)
    {
        if (!_isCut)
            _container.Release(_node, account, bytes);
    }

    /// <summary>Closes the port.</summary>
    public void Cut() => _isCut = true;
}
