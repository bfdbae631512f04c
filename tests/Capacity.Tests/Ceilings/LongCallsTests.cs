using Aurigraph.Applications.Mixes;
using Aurigraph.Capacity.Ceilings;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Ceilings;

public sealed class LongCallsTests
{
    private const double Tps = 2_000;

    // There are 0.4 calls a second, and one is running for 16 % of the time.
    private static readonly LongCalls Calls = new(
        [new("pay", 0.9998, new ByteCount(250)), new TransactionKind("rare", 0.0002, new ByteCount(250)) { CpuNs = 400e6 }], Tps);

    [Fact]
    public void A_run_must_see_30_calls_that_can_each_break_the_limit() =>
        Assert.Equal(75, Calls.SecondsToSee(share: 0.99, limit: 0.39, Tps), tolerance: 1);

    [Fact]
    public void A_run_takes_longer_if_only_calls_that_meet_can_break_the_limit() =>
        Assert.Equal(300, Calls.SecondsToSee(share: 0.99, limit: 0.5, Tps));

    [Theory]
    [InlineData(0.2)]
    [InlineData(2.0)]
    public void No_run_is_needed_if_the_formula_decides(double limit) => Assert.Equal(0, Calls.SecondsToSee(share: 0.99, limit, Tps));
}
