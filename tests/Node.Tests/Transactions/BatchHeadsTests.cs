using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Tests.Transactions;

public class BatchHeadsTests
{
    private const int Size = 200;

    private static readonly byte[] SmallCall = ContractDeployment.AsCall(deployer: 7, nonce: 1, code: [1], signatureBytes: 0);

    [Fact]
    public void Calls_that_are_smaller_than_a_transfer_all_get_their_heads()
    {
        BatchHeads heads = new BatchHeads().Read([.. SmallCall, .. SmallCall, .. PaidBy(3), .. SmallCall], Size);

        Assert.Equal([7, 7, 3, 7], heads.All.ToArray().Select(head => head.From));
        Assert.True(heads.HasMarks);
    }

    [Fact]
    public void Nothing_of_a_batch_remains_when_the_next_is_read()
    {
        BatchHeads heads = new BatchHeads().Read([.. PaidBy(1), .. SmallCall], Size).Read(PaidBy(2), Size);

        Assert.Equal(2, Assert.Single(heads.All.ToArray()).From);
        Assert.False(heads.HasMarks);
    }

    [Fact]
    public void An_incomplete_call_has_no_head_but_counts_as_a_mark()
    {
        BatchHeads heads = new BatchHeads().Read([.. PaidBy(1), .. SmallCall[..^1]], Size);

        Assert.Single(heads.All.ToArray());
        Assert.True(heads.HasMarks);
    }

    private static byte[] PaidBy(long payer)
    {
        byte[] bytes = new byte[Size];
        new Transfer(payer, 0, 1, 1).Write(bytes);
        return bytes;
    }
}
