using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node;

/// <summary>Sends the bodies that one validator has pulled, and remembers them until the connection has delivered or lost them.
/// <para>The validator cannot tell a slow body from a lost one, so it repeats its request. Further copies would queue behind the first,
/// make the next body later still, and so cause more requests.</para></summary>
internal sealed class PulledBodies(NodeLink link, NodeId asker)
{
    // Each body with the position of its last byte among all bulk bytes sent to the validator. The connection's buffer bounds them.
    [KeptAtRest]
    private readonly Queue<(BatchReference Reference, long End)> _underWay = new();

    [KeptAtRest]
    private readonly HashSet<BatchId> _ids = [];

    private long _bytes;

    /// <summary>Returns the bytes of the bodies that are still on their way.</summary>
    public long BytesUnderWay()
    {
        ForgetDelivered();
        return _bytes;
    }

    /// <summary>Returns the references of a request whose bodies are not on their way already.</summary>
    public BatchReference[] NotUnderWay(IReadOnlyList<BatchReference> references)
    {
        ForgetDelivered();
        return [.. references.Where(r => !_ids.Contains(r.Id))];
    }

    /// <summary>Sends a body. Returns false if the connection is full.</summary>
    public bool TrySend(BatchBody body)
    {
        if (link.Send(asker, new BodyPush(body, pulled: true), TrafficClass.Bulk) == SendResult.Full)
            return false;
        _underWay.Enqueue((body.Reference, link.BulkBytesSentTo(asker)));
        _ids.Add(body.Reference.Id);
        _bytes += body.Reference.Bytes;
        return true;
    }

    private void ForgetDelivered()
    {
        if (_underWay.Count == 0)
            return;
        long delivered = link.BulkBytesDeliveredTo(asker);
        while (_underWay.TryPeek(out (BatchReference Reference, long End) first) && first.End <= delivered)
        {
            _underWay.Dequeue();
            _ids.Remove(first.Reference.Id);
            _bytes -= first.Reference.Bytes;
        }
    }
}
