using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Consensus;

/// <summary>validator-2 has room for four bodies. Its subscriber slim-1 takes two bodies at a time.</summary>
public sealed class RecentBodiesTests : IDisposable
{
    private readonly NodeBench _node =
        new(Given.Node(Given.V2) with { Replica = Given.Replica with { RecentBudget = new ByteCount(4_000) } });

    public RecentBodiesTests() => _node.Receive(Given.S1, new StreamSubscribe(LogIndex.Zero, StreamContent.Full, new ByteCount(2_500)));

    public void Dispose() => _node.Dispose();

    [Fact]
    public void A_subscriber_and_a_validator_that_lag_a_little_cost_no_read()
    {
        Commit(1, 4);
        _node.RunLed(600);

        _node.Receive(Given.S1, new StreamCredit(new LogIndex(2)));
        _node.Receive(Given.V3, new BodyPull([Batch(4)]));

        Assert.Equal(4, _node.Sent<StreamBatch>(Given.S1).Sum(message => message.Entries.Count));
        Assert.Single(_node.Sent<BodyPush>(Given.V3));
        Assert.Empty(_node.Log.Reads);
    }

    [Fact]
    public void The_bodies_that_are_needed_last_give_way_to_those_of_open_batches()
    {
        Commit(1, 6);
        _node.RunLed(600);

        _node.Push(Batch(7));
        Assert.Equal(4_000, _node.Memory.Held(MemoryAccount.Bodies));
        _node.Receive(Given.S1, new StreamCredit(new LogIndex(2)));
        Assert.Empty(_node.Log.Reads);
        _node.Receive(Given.S1, new StreamCredit(new LogIndex(4)));

        Assert.Equal([Batch(6).Id], _node.Log.Reads);
    }

    [Fact]
    public void A_subscriber_that_lags_by_more_than_the_memory_still_finds_its_next_bodies_there()
    {
        Commit(1, 6);
        for (int index = 7; index <= 8; index++)
        {
            _node.RunLed(600);
            Commit(index, index);
        }

        _node.Receive(Given.S1, new StreamCredit(new LogIndex(2)));

        Assert.Equal(4, _node.Sent<StreamBatch>(Given.S1).Sum(message => message.Entries.Count));
        Assert.Empty(_node.Log.Reads);
    }

    [Fact]
    public void Bodies_stay_only_until_the_subscriber_has_them_or_has_stopped()
    {
        Commit(1, 4);

        _node.RunLed(600);
        Assert.Equal(2_000, _node.Memory.Held(MemoryAccount.Bodies));

        _node.RunLed(2_500);
        Assert.Equal(0, _node.Memory.Held(MemoryAccount.Bodies));
    }

    [Fact]
    public void A_lent_body_goes_back_to_its_pool_once_it_is_stored_applied_and_sent()
    {
        BatchBody real = Given.RealBody(1, 7, 8);
        bool isBack = false;
        var loan = new BodyLoan(real.Payload.Content.ToArray(), real.Payload.Content.Length, _ => isBack = true);
        _node.Receive(Given.B1, new BodyPush(new BatchBody(real.Reference, real.Payload with { Content = loan.Memory }), pulled: false));
        _node.Append(0, 1, Given.Entry(1, 1, real.Reference));
        Assert.False(isBack);

        _node.RunLed(600);

        Assert.True(isBack);
    }

    private static BatchReference Batch(long sequence) => Given.Reference(Given.B1, sequence);

    private void Commit(int first, int last)
    {
        for (int index = first; index <= last; index++)
        {
            _node.Push(Batch(index));
            _node.Append(index - 1, index, Given.Entry(1, index, Batch(index)));
        }
    }
}
