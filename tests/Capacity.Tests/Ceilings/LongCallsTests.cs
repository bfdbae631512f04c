using Aurigraph.Applications.Mixes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class LongCallsTests
{
    // There are 0.4 calls a second, and one is running for 16 % of the time.
    private static readonly LongCalls Calls = new(
        [new("pay", 0.9998, new ByteCount(250)), new TransactionKind("rare", 0.0002, new ByteCount(250)) { CpuNs = 400e6 }], 2_000);

    [Theory]
    [InlineData(0.5, 0)]
    [InlineData(0.99, 0.375)]
    public void Only_the_share_of_transactions_that_meets_a_call_waits_for_it(double share, double seconds) =>
        Assert.Equal(seconds, Calls.Wait(share), tolerance: 0.001);
}
