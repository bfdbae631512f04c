using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Units;

namespace Aurigraph.Node.Tests.Consensus;

/// <summary>How validator-2 writes small bodies. At first, validator-1 leads.</summary>
public sealed class DeferredBodiesTests : IDisposable
{
    private const long Small = 50_000;

    private static readonly BatchReference First = Given.Reference(Given.B1, 1);
    private static readonly BatchReference Second = Given.Reference(Given.B1, 2);

    private readonly NodeBench _node = new(Given.Node(Given.V2) with { Replica = Given.Replica with { SmallBody = new ByteCount(Small) } });

    public DeferredBodiesTests()
    {
        _node.Beat(commit: 0);
        _node.Forget();
        _node.Log.Held = true;
    }

    public void Dispose() => _node.Dispose();

    [Fact]
    public void Small_bodies_and_their_append_take_one_write_and_the_answer_waits_for_it()
    {
        _node.Push(First);
        _node.Push(Second);
        _node.Append(0, 0, Given.Entry(1, 1, First), Given.Entry(1, 2, Second));
        Assert.Equal(1, _node.Log.WaitingCount);
        Assert.Empty(_node.Sent<ConsensusMessage>(Given.V1));
        _node.ReleaseAll();
        Assert.Single(_node.Sent<ConsensusMessage>(Given.V1));
        Assert.Equal(2, _node.Log.Entries.Count);
    }

    [Fact]
    public void A_small_body_that_comes_after_its_append_shares_its_write_too()
    {
        _node.Append(0, 0, Given.Entry(1, 1, First));
        Assert.Equal(0, _node.Log.WaitingCount);
        _node.Push(First);
        Assert.Equal(1, _node.Log.WaitingCount);
        _node.ReleaseAll();
        Assert.Single(_node.Log.Entries);
    }

    [Fact]
    public void A_larger_body_is_written_at_once()
    {
        _node.Push(Given.Reference(Given.B1, 1, bytes: Small + 100));
        Assert.Equal(1, _node.Log.WaitingCount);
    }

    [Fact]
    public void Only_a_bounded_number_of_bytes_waits_for_entries()
    {
        for (int sequence = 1; sequence <= (DeferredBodies.BytesMax / Small) + 2; sequence++)
            _node.Push(Given.Reference(Given.B1, sequence, bytes: Small));
        Assert.Equal(2, _node.Log.WaitingCount);
    }

    [Fact]
    public void A_committed_body_keeps_its_memory_and_its_credit_until_it_is_durable()
    {
        _node.Push(First);
        _node.Append(0, 1, Given.Entry(1, 1, First));
        _node.Run(60);
        Assert.Equal(First.Bytes, _node.Memory.Held(MemoryAccount.Bodies));
        Assert.Empty(_node.Sent<BodyCredit>(Given.B1));
        _node.ReleaseAll();
        _node.Run(60);
        Assert.Equal(0, _node.Memory.Held(MemoryAccount.Bodies));
        Assert.Single(_node.Sent<BodyCredit>(Given.B1));
    }

    [Fact]
    public void A_leader_replicates_a_batch_while_it_writes_entry_and_body()
    {
        _node.ReleaseAll();
        _node.Push(First);
        _node.Elected();
        _node.Log.Held = true;
        _node.Receive(Given.B1, new Proposal([First], null));
        Assert.Equal(1, _node.Log.WaitingCount);
        Assert.Equal([First.Id], _node.Ordered(Given.V3));
    }

    [Fact]
    public void A_small_body_that_no_entry_ever_names_leaves_memory()
    {
        _node.ReleaseAll();
        _node.Push(First);
        _node.Run(61_000);
        Assert.Equal(0, _node.Memory.Held(MemoryAccount.Bodies));
    }
}
