using Aurigraph.Node.Ledger;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using static Aurigraph.Node.Ledger.TransferOutcome;

namespace Aurigraph.Node.Tests.Ledger;

public sealed class OutcomeFinderTests
{
    private static readonly AccountSettings Accounts = new(10, 100) { HasNonces = true };
    private static readonly Transfer Paid = new(1, 2, 60, 100);
    private static readonly Transfer TooDear = new(1, 2, 60, 101);

    private readonly AccountBook _book = new(Accounts);
    private readonly OutcomeFinder _finder = new(Given.B1, Accounts, kept: 100_001);

    [Fact]
    public void Each_transfer_gets_its_own_outcome_also_behind_skipped_ones() => Assert.Equal(
        [Applied, NonceUsed, Uncovered, NonceTooOld, Invalid, NoTransfer, Applied],
        Execute(Given.B1, Paid, Paid, TooDear, new(1, 2, 1, 3), new(3, 10, 1, 1), new(3, -5, 1, 2), new(2, 1, 160, 1))
            .Select(result => result.Outcome));

    [Fact]
    public void A_retry_at_another_node_is_told_from_another_transfer_with_its_nonce()
    {
        Assert.Empty(Execute(NodeId.Business(2), Paid, TooDear));

        Assert.Equal([EarlierTransfer.Applied, EarlierTransfer.Uncovered, EarlierTransfer.Other, EarlierTransfer.Unknown],
            Execute(Given.B1, Paid, TooDear, Paid with { To = 3 }, Paid with { Nonce = 1 }).Select(result => result.Earlier));
    }

    [Fact]
    public void The_outcome_of_a_transfer_is_known_after_as_many_others_as_are_kept_although_its_nonce_is_too_old()
    {
        Execute(NodeId.Business(2), [Paid, .. Enumerable.Range(1_000, 100_000).Select(nonce => new Transfer(1, 2, 0, (ulong)nonce))]);

        Assert.Equal(new TransferResult(NonceTooOld, EarlierTransfer.Applied), Execute(Given.B1, Paid).Single());
    }

    [Fact]
    public void An_account_is_read_as_it_is_now_also_during_a_checkpoint()
    {
        _book.ReserveForFreezing();
        _book.Freeze();
        Execute(Given.B1, Paid, new(3, 2, 1, 0));

        (long, ulong?)[] expected = [(40, 100), (161, null), (99, 0)];
        Assert.Equal(expected, Enumerable.Range(1, 3).Select(a => (_book.Read(a).Balance, _book.Read(a).LastNonce)));
    }

    private TransferResult[] Execute(NodeId origin, params Transfer[] transfers)
    {
        byte[] content = new byte[transfers.Length * Transfer.MinSize];
        for (int i = 0; i < transfers.Length; i++)
            transfers[i].Write(content.AsSpan(i * Transfer.MinSize, Transfer.MinSize));
        var execution = new Execution(
            new BatchBody(Given.Reference(origin, 1, bytes: content.Length), new Payload(content.Length, content)), Transfer.MinSize);
        execution.SkipUsedNonces(_book);
        _book.Apply(execution.Content.Span, Transfer.MinSize, execution.Failed);
        return _finder.Follow(execution);
    }
}
