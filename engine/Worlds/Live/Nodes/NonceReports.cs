using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Tells those who submitted a transfer to this node what the ledger found for its nonce. Thread-safe.</summary>
/// <param name="self">The node. Copies of a transfer in the batches of other nodes are not reported.</param>
internal sealed class NonceReports(NodeId self) : INodeProbe
{
    private readonly Lock _gate = new();

    // Several only if one transfer was submitted with different signatures; oldest first.
    private readonly Dictionary<Transfer, List<Action<NonceStatus>>> _waiting = [];

    /// <summary>Calls <paramref name="report"/> once, when the node executes or skips the transfer. The caller bounds how many wait, with
    /// <see cref="Forget"/>.</summary>
    public void Expect(Transfer transfer, Action<NonceStatus> report)
    {
        lock (_gate)
        {
            if (!_waiting.TryAdd(transfer, [report]))
                _waiting[transfer].Add(report);
        }
    }

    /// <summary>Withdraws a report, if it still waits.</summary>
    public void Forget(Transfer transfer, Action<NonceStatus> report)
    {
        lock (_gate)
        {
            if (_waiting.TryGetValue(transfer, out List<Action<NonceStatus>>? reports) && reports.Remove(report) && reports.Count == 0)
                _waiting.Remove(transfer);
        }
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is not Executed { Batch: { } batch } executed || batch.Reference.Id.Origin != self)
            return;
        lock (_gate)
        {
            for (int i = 0; i < executed.Nonces.Length && _waiting.Count > 0; i++)
            {
                var transfer = Transfer.Read(batch.Payload.Content.Span[(i * executed.Size)..]);
                if (!_waiting.TryGetValue(transfer, out List<Action<NonceStatus>>? reports))
                    continue;
                reports[0](executed.Nonces.Span[i]);
                reports.RemoveAt(0);
                if (reports.Count == 0)
                    _waiting.Remove(transfer);
            }
        }
    }
}
