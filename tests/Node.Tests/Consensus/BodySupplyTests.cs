using Aurigraph.Node.Consensus;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Tests.Consensus;

public sealed class BodySupplyTests
{
    private const long BodyBytes = BodySupply.AheadBytesMax / 4;

    private readonly BodySupply _supply;
    private readonly Dictionary<long, Action<BatchBody?>> _reads = [];
    private readonly List<long> _sent = [];
    private bool _isFull;

    public BodySupplyTests() => _supply = new BodySupply(r => _reads.Add(r.Id.Sequence, _supply!.Expect(r)), TrySend);

    [Fact]
    public void Only_the_first_bodies_of_a_large_request_are_read()
    {
        Request(100);

        Assert.Equal([1, 2, 3, 4], _reads.Keys);
    }

    [Fact]
    public void Bodies_leave_in_the_order_of_the_request_whichever_is_read_first()
    {
        Request(3);

        Complete(3, 2, 1);

        Assert.Equal([1, 2, 3], _sent);
    }

    [Fact]
    public void A_refused_body_is_sent_once_when_there_is_room_although_it_was_requested_again()
    {
        _isFull = true;
        Request(2);
        Complete(1, 2);
        Request(2);

        _isFull = false;
        _supply.Continue();

        Assert.Equal([1, 2], _sent);
    }

    [Fact]
    public void A_compacted_body_does_not_hold_up_the_others()
    {
        Request(2);

        Complete(2);
        _reads[1](null);

        Assert.Equal([2], _sent);
    }

    private static BatchReference Reference(long sequence) =>
        new(new BatchId(new NodeId(NodeRole.Business, 1), 1, sequence), BatchDigest.Described((ulong)sequence), 1, BodyBytes);

    private void Request(int bodies) => _supply.Request([.. Enumerable.Range(1, bodies).Select(n => Reference(n))]);

    private void Complete(params long[] sequences)
    {
        foreach (long sequence in sequences)
            _reads[sequence](new BatchBody(Reference(sequence), Payload.Described(BodyBytes)));
    }

    private bool TrySend(BatchBody body)
    {
        if (!_isFull)
            _sent.Add(body.Reference.Id.Sequence);
        return !_isFull;
    }
}
