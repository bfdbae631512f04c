using Aurigraph.Node.Ledger;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Tests.Ledger;

public sealed class RecentTransfersTests
{
    private static readonly int Size = (int)Given.TransactionBytes;

    [Fact]
    public void A_transfer_is_new_once()
    {
        var recent = new RecentTransfers([]);
        Assert.True(recent.TryAdd(new Transfer(1, 2, 3, 4)));
        Assert.False(recent.TryAdd(new Transfer(1, 2, 3, 4)));
        Assert.True(recent.TryAdd(new Transfer(1, 2, 3, 5)));
        Assert.True(recent.TryAdd(new Transfer(1, 2, 4, 4)));
    }

    [Fact]
    public void The_number_of_remembered_transfers_is_limited_and_the_oldest_is_dropped_first()
    {
        var recent = new RecentTransfers([]);
        for (ulong nonce = 0; nonce <= RecentTransfers.Capacity; nonce++)
            recent.TryAdd(new Transfer(1, 2, 3, nonce));
        recent.Commit();
        Assert.Equal(RecentTransfers.Capacity, recent.OldestFirst.Count);
        Assert.Equal(1UL, recent.OldestFirst[0].Nonce);
        Assert.False(recent.TryAdd(new Transfer(1, 2, 3, 1)));
        Assert.True(recent.TryAdd(new Transfer(1, 2, 3, 0)));
    }

    [Fact]
    public void Transfers_being_executed_are_not_part_of_the_state_before_their_entry_is_applied()
    {
        Transfer[] before = [.. Enumerable.Range(0, RecentTransfers.Capacity).Select(n => new Transfer(1, 2, 3, (ulong)n))];
        var recent = new RecentTransfers(before);
        recent.TryAdd(new Transfer(4, 5, 6, 7));
        Assert.Equal(before, recent.OldestFirst);
        recent.Commit();
        Assert.Equal([.. before[1..], new Transfer(4, 5, 6, 7)], recent.OldestFirst);
    }

    [Fact]
    public void Batches_of_any_size_agree_with_a_set_and_a_queue()
    {
        var recent = new RecentTransfers([]);
        var draws = new SeededGenerator(1);
        HashSet<Transfer> known = [];
        Queue<Transfer> order = [];
        foreach (int size in (int[])[10, 30_000, 1, 5_000, 30_000, 0])
        {
            Transfer[] before = [.. order];
            for (int i = 0; i < size; i++)
            {
                var transfer = new Transfer(1, 2, 3, (ulong)draws.NextInt64(20_000));
                Assert.Equal(!known.Contains(transfer), recent.TryAdd(transfer));
                if (known.Add(transfer))
                    order.Enqueue(transfer);
                if (order.Count > RecentTransfers.Capacity)
                    known.Remove(order.Dequeue());
            }
            Assert.Equal(before, recent.OldestFirst);
            recent.Commit();
        }
    }

    [Fact]
    public void Remembered_transfers_survive_serialization()
    {
        var recent = new RecentTransfers([new Transfer(1, 2, 3, 4), new Transfer(5, 6, 7, ulong.MaxValue)]);
        LedgerState read = LedgerStateCodec.Read(LedgerStateCodec.Write(LedgerState.Empty with { Recent = recent.OldestFirst }));
        Assert.Equal(recent.OldestFirst, read.Recent);
        Assert.False(new RecentTransfers(read.Recent).TryAdd(new Transfer(5, 6, 7, ulong.MaxValue)));
    }

    [Fact]
    public void Transfers_executed_before_are_skipped_anywhere_in_a_batch()
    {
        var recent = new RecentTransfers([]);
        Execution first = Executed(recent, 1, 2);
        Execution second = Executed(recent, 2, 3, 1, 4, 4, 5);
        Assert.Equal((0, 3), (first.Repeated, second.Repeated));
        Assert.Equal([1UL, 2UL], Nonces(first));
        Assert.Equal([3UL, 4UL, 5UL], Nonces(second));
    }

    private static Execution Executed(RecentTransfers recent, params ulong[] nonces)
    {
        var execution = new Execution(Given.RealBody(1, nonces), Size);
        execution.SkipRepeated(recent);
        return execution;
    }

    private static ulong[] Nonces(Execution execution) =>
        [.. Enumerable.Range(0, execution.Content.Length / Size).Select(i => Transfer.Read(execution.Content.Span[(i * Size)..]).Nonce)];
}
