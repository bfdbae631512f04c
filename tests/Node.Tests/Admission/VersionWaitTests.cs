using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;

namespace Aurigraph.Node.Tests.Admission;

public sealed class VersionWaitTests
{
    private readonly TransactionGroup _first = new([0]), _second = new([1]);

    [Fact]
    public void Transactions_wait_in_their_order_until_the_version_is_agreed()
    {
        bool isAgreed = false;
        var wait = new VersionWait(() => isAgreed);

        Assert.True(wait.TryHold(_first));
        Assert.Empty(wait.Release());
        isAgreed = true;
        Assert.True(wait.TryHold(_second));

        Assert.Equal([_first, _second], wait.Release());
        Assert.False(wait.TryHold(_first));
    }

    [Fact]
    public void Without_an_agreement_the_wait_ends_after_five_seconds_and_does_not_begin_again()
    {
        var wait = new VersionWait(() => false);
        wait.TryHold(_first);

        Assert.All(Enumerable.Range(1, 499), _ => Assert.Empty(wait.Release()));

        Assert.Equal([_first], wait.Release());
        Assert.False(wait.TryHold(_second));
    }
}
