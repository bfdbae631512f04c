using Aurigraph.Consensus.Log;
using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Archives;

/// <summary>The gap is entries 5 to 6, and the hash after an entry is its index.</summary>
public sealed class PartCheckTests
{
    private static readonly ArchiveRequest Request = new(new LogIndex(5), new LogIndex(6), 6);

    [Theory]
    [InlineData(4, 6, 6, null)]
    [InlineData(9, 6, 6, "entry 5 does not continue the hashes")]
    [InlineData(4, 6, 9, "its entries do not lead to this node's hash")]
    [InlineData(4, 5, 6, "entry 5 is out of order")]
    [InlineData(4, 7, 6, "entry 7 is out of order, or outside the gap")]
    public void A_part_must_chain_both_ends_of_the_gap(ulong before, int secondIndex, ulong after, string? fault)
    {
        LogEntry[] entries = [GivenLog.BatchWithBody(1, 5, 1), GivenLog.BatchWithBody(1, secondIndex, 2)];
        var part = new ArchivePart(Request, entries, [new(true, before, 5), new(true, 5, after)]);

        string? found = PartCheck.FaultOf(part, hashBefore: 4);

        Assert.Equal(fault, found?[..(fault ?? found).Length]);
    }

    [Fact]
    public void A_body_must_match_its_digest()
    {
        var body = new BatchBody(GivenLog.Body(1).Reference, GivenLog.Body(2).Payload);
        var entry = new LogEntry(new Term(1), new LogIndex(5), new BatchPayload(body.Reference, body));

        Assert.Contains("digest", PartCheck.FaultOf(new ArchivePart(Request, [entry], [new(true, 4, 5)]), hashBefore: 4));
    }
}
