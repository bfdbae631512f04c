using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Ledger;

public sealed class OrderedNonceTests
{
    // A ledger uses one for all its batches, too.
    private readonly BatchHeads _heads = new();

    private static readonly AccountSettings Accounts = new(1_000, 1_000_000) { HasNonces = true };

    [Fact]
    public void A_nonce_is_new_exactly_if_it_is_unused_and_less_than_64_below_the_highest()
    {
        var draws = new SeededGenerator(1);
        (NonceWindow window, HashSet<ulong> used, ulong highest) = (default, [], 0);
        for (int i = 0; i < 20_000; i++)
        {
            ulong nonce = (ulong)Math.Max(0, (long)highest - 80 + draws.NextInt64(i % 100 == 99 ? 200 : 84));
            NonceStatus expected = nonce + 64 <= highest ? NonceStatus.TooOld : used.Add(nonce) ? NonceStatus.New : NonceStatus.Used;
            Assert.Equal(expected, window.StatusOf(nonce));
            if (expected == NonceStatus.New)
                (window, highest) = (window.With(nonce), Math.Max(highest, nonce));
        }
        Assert.Equal(NonceStatus.Used, window.With(ulong.MaxValue).StatusOf(ulong.MaxValue));
    }

    [Fact]
    public void A_batch_executes_only_transfers_whose_nonce_is_new_for_their_payer()
    {
        var book = new AccountBook(Accounts);
        Execution execution = Execute(
            book, new(1, 2, 1, 100), new(1, 2, 2, 99), new(1, 3, 4, 100), new(1, 2, 8, 36), new(5, 2, 16, 100), new(-1, 2, 32, 1));
        Assert.Equal(
            [NonceStatus.New, NonceStatus.New, NonceStatus.Used, NonceStatus.TooOld, NonceStatus.New, NonceStatus.New],
            execution.Nonces.ToArray());
        Assert.Equal((2, 1_000_019, 1_000_000), (execution.Repeated, book.Balance(2), book.Balance(3)));
    }

    [Fact]
    public void A_transfer_that_its_payer_cannot_afford_uses_its_nonce()
    {
        var book = new AccountBook(Accounts);
        Execute(book, new(1, 2, 1_000_001, 1), new(3, 1, 5, 1), new(1, 2, 1_000_001, 1));
        Assert.Equal(1_000_005, book.Balance(1));
    }

    [Fact]
    [Trait("Category", "slow")]
    public void A_transfer_sent_again_after_60_million_others_is_skipped_within_the_stated_memory()
    {
        const int Count = 100_000, BatchSize = 10_000;
        long before = GC.GetAllocatedBytesForCurrentThread();
        var book = new AccountBook(Accounts with { Count = Count });
        book.ReserveForFreezing();
        // The pages of frequent checkpoints and the headers of the arrays take the rest.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, Count * 48.75, (Count * 48.75) + 2_000);
        Transfer[] first = [new(0, 1, 7, 1), new(2, 1, 7, 1)];
        Execute(book, first);
        byte[] content = new byte[BatchSize * Transfer.MinSize];
        before = GC.GetAllocatedBytesForCurrentThread();
        for (long sent = 0; sent < 60_000_000;)
        {
            for (int at = 0; at < content.Length; at += Transfer.MinSize, sent++)
                new Transfer(2 + (sent % (Count - 2)), 2 + ((sent + 1) % (Count - 2)), 1, (ulong)sent + 2)
                    .Write(content.AsSpan(at, Transfer.MinSize));
            Assert.Equal(0, Execute(book, content).Repeated);
        }
        // Nothing grows: a batch allocates one byte per transfer for its statuses, which is garbage afterwards.
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 66_000_000);
        Assert.Equal([NonceStatus.Used, NonceStatus.TooOld], Execute(book, first).Nonces.ToArray());
        Assert.Equal(1_000_014, book.Balance(1));
    }

    [Theory]
    [InlineData(ComputeKind.VerifySignatures)]
    [InlineData(ComputeKind.CloseBatch)]
    public void Transactions_keep_their_order_when_a_later_job_finishes_first(ComputeKind kind)
    {
        NodeSettings settings = Given.Node(Given.B1);
        using var node = new NodeBench(settings with { Origin = settings.Origin with { KeepsOrder = true, Signed = true } });
        node.Compute.Holding.Add(kind);
        foreach (int count in new[] { 1, 2 })
        {
            node.Submit(Given.Transactions(count));
            node.Run(100);
        }
        node.Compute.Complete(kind, position: 1);
        node.Run(100);
        Assert.Empty(node.Probe.All<BatchClosed>());
        node.Compute.Complete(kind);
        node.Run(100);
        Assert.Equal([1, 2], node.Probe.All<BatchClosed>().SelectMany(c => c.Batch.Groups).Select(g => g.Count));
    }

    private Execution Execute(AccountBook book, params Transfer[] transfers)
    {
        byte[] content = new byte[transfers.Length * Transfer.MinSize];
        for (int i = 0; i < transfers.Length; i++)
            transfers[i].Write(content.AsSpan(i * Transfer.MinSize, Transfer.MinSize));
        return Execute(book, content);
    }

    private Execution Execute(AccountBook book, byte[] content)
    {
        var body = new BatchBody(Given.Reference(Given.B1, 1, bytes: content.Length), new Payload(content.Length, content));
        var execution = new Execution(body, Transfer.MinSize, _heads.Read(content, Transfer.MinSize));
        execution.SkipUsedNonces(book);
        book.Apply(execution.Content.Span, Transfer.MinSize, execution.Failed);
        return execution;
    }
}
