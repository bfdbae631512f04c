using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Storage;

/// <summary>What a node has written without a sync and the operating system still has to write to the disk. It survives a crash of the
/// node, but not a power failure.</summary>
/// <param name="kernel">Provides the time.</param>
internal sealed class PageCache(Kernel kernel)
{
    /// <summary>Linux writes changed pages to the disk after this time (vm.dirty_expire_centisecs).</summary>
    private static readonly Duration Expiry = Duration.FromSeconds(30);

    private readonly LinkedList<(VirtualTime At, Action Undo)> _writes = [];

    /// <summary>Remembers how to undo a write that was just made.</summary>
    public void Add(Action undo)
    {
        _writes.AddLast((kernel.Now, undo));
        while (_writes.First is { Value.At: var oldest } && kernel.Now - oldest > Expiry)
            _writes.RemoveFirst();
    }

    /// <summary>The power fails: undoes all writes that are not on the disk yet, the last one first.</summary>
    public void Lose()
    {
        while (_writes.Last is { Value: var (at, undo) })
        {
            _writes.RemoveLast();
            if (kernel.Now - at <= Expiry)
                undo();
        }
    }
}
