using Aurigraph.Applications;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using TransferOutcome = Aurigraph.Node.Ledger.TransferOutcome;

namespace Aurigraph.Node.Tests.Ledger;

public sealed class ExecutedTransfersTests
{
    private static readonly AccountSettings Ordered = new(700_000_000, 100) { HasNonces = true };

    /// <summary>The index is built at each search, so the steps between searches decide how much of the ring it has to catch up.</summary>
    [Theory]
    [InlineData(1, 1)]
    [InlineData(5_000, 777)]
    [InlineData(5_000, 12_000)]
    public void Exactly_the_newest_transfers_are_known_however_rarely_they_are_sought(int capacity, int step)
    {
        var executed = new ExecutedTransfers(capacity, Ordered);
        for (int added = 1; added <= 5 * step; added++)
        {
            executed.Add(Numbered(added), added % 2 == 0 ? TransferOutcome.Applied : TransferOutcome.Uncovered);
            if (added % step != 0)
                continue;
            int forgotten = added - capacity;
            Assert.Equal(
                Enumerable.Range(1, added).Select(n => n <= forgotten ? EarlierTransfer.Unknown
                    : n % 2 == 0 ? EarlierTransfer.Applied : EarlierTransfer.Uncovered),
                Enumerable.Range(1, added).Select(n => executed.Before(Numbered(n)).Earlier));
        }

        static Transfer Numbered(int number) => new(699_999_999 - (number % 400), 699_999_999, number, (ulong)(number / 400));
    }

    [Fact]
    public void A_transfer_that_differs_only_in_high_bits_is_never_taken_for_the_earlier_one()
    {
        var executed = new ExecutedTransfers(10, Ordered);
        Transfer paid = new(1, 2, 3, 4), invalid = new(1, 2 + (1L << 40), 3, 5);
        executed.Add(paid, TransferOutcome.Applied);
        executed.Add(invalid, TransferOutcome.Invalid);

        Transfer[] others = [invalid with { Nonce = 4 }, paid with { Nonce = 5 }, paid with { Amount = 3 + (1L << 40) }];
        Assert.All(others, other => Assert.Equal(EarlierTransfer.Other, executed.Before(other).Earlier));
        Transfer[] unknown = [invalid, paid with { From = 1 + (1L << 30) }, paid with { Nonce = 4 + (1UL << 40) }];
        Assert.All(unknown, other => Assert.Equal(EarlierTransfer.Unknown, executed.Before(other).Earlier));
    }

    [Fact]
    public void Without_ordered_nonces_transfers_with_one_nonce_are_told_apart_and_the_last_execution_counts()
    {
        var executed = new ExecutedTransfers(2_000, Ordered with { HasNonces = false });
        executed.Add(new Transfer(1, 2, 0, 0), TransferOutcome.Uncovered);
        for (int amount = 0; amount < 1_000; amount++)
            executed.Add(new Transfer(1, 2, amount, 0), TransferOutcome.Applied);

        Assert.Equal(EarlierTransfer.Applied, executed.Before(new Transfer(1, 2, 0, 0)).Earlier);
        Assert.Equal(EarlierTransfer.Unknown, executed.Before(new Transfer(1, 3, 0, 0)).Earlier);
    }

    [Theory]
    [InlineData(true, TransferOutcome.Applied, EarlierTransfer.Applied, ushort.MaxValue)]
    [InlineData(true, TransferOutcome.Uncovered, EarlierTransfer.Uncovered, 4)]
    [InlineData(true, TransferOutcome.Invalid, EarlierTransfer.Invalid, 0)]
    [InlineData(true, TransferOutcome.NoTransfer, EarlierTransfer.NoTransfer, 0)]
    [InlineData(false, TransferOutcome.Uncovered, EarlierTransfer.Uncovered, 4)]
    [InlineData(false, TransferOutcome.Invalid, EarlierTransfer.Invalid, 0)]
    public void Only_a_copy_of_a_call_learns_its_outcome_and_result_code(
        bool hasNonces, TransferOutcome outcome, EarlierTransfer earlier, ushort code)
    {
        var executed = new ExecutedTransfers(10, Ordered with { HasNonces = hasNonces });
        Transfer first = HeadOfCall(kind: 1, data: 1, size: 64);
        executed.Add(first, outcome, code);

        Assert.Equal((earlier, code), executed.Before(first));
        Transfer[] others = [HeadOfCall(65, 1, 64), HeadOfCall(1, 2, 64), HeadOfCall(1, 1, 65), first with { To = code }];
        Assert.All(others, other => Assert.Equal((hasNonces ? EarlierTransfer.Other : EarlierTransfer.Unknown, 0), executed.Before(other)));
    }

    private static Transfer HeadOfCall(int kind, byte data, int size)
    {
        byte[] bytes = new byte[size];
        Call.Write(bytes, new Transaction { Kind = kind, Signer = 699_999_999, Data = [data] }, nonce: 9);
        return Transfer.Read(bytes);
    }
}
