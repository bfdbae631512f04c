using Aurigraph.Ordering.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Tests.Snapshots;

public sealed class CatchUpClaimsTests
{
    private readonly CatchUpClaims _claims = new(Duration.FromSeconds(30));

    public CatchUpClaimsTests() => _claims.Begin(NodeId.Validator(2), new LogIndex(10), VirtualTime.Zero);

    [Fact]
    public void A_claim_outlasts_the_delivery_and_moves_with_what_the_node_confirms()
    {
        Assert.Equal(11, After(seconds: 100, confirmed: 3, isUnderWay: true));
        Assert.Equal(11, After(seconds: 120, confirmed: 3));
        Assert.Equal(41, After(seconds: 140, confirmed: 40));
        Assert.Equal(41, After(seconds: 160, confirmed: 40));
    }

    [Fact]
    public void A_claim_ends_when_the_node_has_caught_up() => Assert.Null(After(seconds: 1, confirmed: 100));

    [Fact]
    public void A_claim_lapses_when_the_node_stands_still() => Assert.Null(After(seconds: 30, confirmed: 10));

    private long? After(int seconds, long confirmed, bool isUnderWay = false)
    {
        _claims.Update(_ => isUnderWay, _ => new LogIndex(confirmed), new LogIndex(100), VirtualTime.Zero + Duration.FromSeconds(seconds));
        return _claims.Claims.Select(c => (long?)c.From.Value).SingleOrDefault();
    }
}
