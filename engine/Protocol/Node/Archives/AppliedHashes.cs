using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Notes the ledger's hash after each entry of a validator's log, because an archive stores these hashes with the entries that
/// fill a gap. It does not know those before the state that the node has started from.</summary>
/// <param name="state">That state.</param>
/// <param name="probe">Gets all events.</param>
internal sealed class AppliedHashes(LedgerState state, INodeProbe probe) : INodeProbe
{
    [KeptAtRest]
    private readonly List<ulong> _hashes = [state.Hash];

    // The index of the first hash.
    private LogIndex _begin = state.Applied;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is Applied applied)
            Add(applied.Index, applied.StateHash);
        else if (nodeEvent is SnapshotRestored { State: var restored })
            Add(restored.Applied, restored.Hash);
        probe.On(nodeEvent);
    }

    /// <summary>Returns the hashes around an entry, if both are known.</summary>
    public ArchivePart.Link LinkOf(LogIndex index) => index - _begin is > 0 and long place && place < _hashes.Count
        ? new ArchivePart.Link(true, _hashes[(int)place - 1], _hashes[(int)place]) : default;

    /// <summary>Forgets the links of the entries up to an index.</summary>
    public void Forget(LogIndex upTo)
    {
        int gone = (int)Math.Clamp(upTo - _begin, 0, _hashes.Count - 1);
        _hashes.RemoveRange(0, gone);
        _begin += gone;
    }

    private void Add(LogIndex index, ulong hash)
    {
        if (index - _begin != _hashes.Count)
        {
            _hashes.Clear();
            _begin = index;
        }
        _hashes.Add(hash);
    }
}
