using Aurigraph.Node;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Checks that one incarnation of a node stops applying when the changes that are not on disk yet fill their buffer.</summary>
/// <param name="settings">The settings of a node that executes transactions, and writes checkpoints of changes.</param>
/// <param name="state">Its state store.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class BufferAudit(NodeSettings settings, IStateStore state, Action<string?> note) : INodeProbe
{
    private readonly Queue<(long Index, long Bytes)> _changes = new();
    private long _bytes;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is SnapshotRestored)
        {
            _changes.Clear();
            _bytes = 0;
        }
        if (nodeEvent is not Applied { Reference: { } batch, IsSkipped: false } applied)
            return;
        long bytes = batch.Count * settings.StateBytesPerTransaction.Bytes;
        _changes.Enqueue((applied.Index.Value, bytes));
        _bytes += bytes;
        if (_bytes <= settings.StateBuffer.Bytes)
            return;
        long stored = state.Recover()?.Applied.Value ?? 0;
        while (_changes.TryPeek(out (long Index, long Bytes) oldest) && oldest.Index <= stored)
            _bytes -= _changes.Dequeue().Bytes;
        // An empty buffer takes a change of any size.
        if (_bytes > settings.StateBuffer.Bytes && _changes.Count > 1)
            note($"{LimitAudit.Property}: {applied.Node} holds {_bytes} bytes of changes in a buffer of {settings.StateBuffer}");
    }
}
