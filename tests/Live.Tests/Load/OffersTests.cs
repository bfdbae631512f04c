using Aurigraph.Live.Load;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Load;

public class OffersTests
{
    private static readonly VirtualTime Now = VirtualTime.Zero + Duration.FromSeconds(5);

    private readonly Offers _offers = new(asksFor: Duration.FromSeconds(2));

    [Fact]
    public void Granted_transactions_come_out_in_their_order_and_in_pieces_that_fit()
    {
        _offers.OnOffered([1, 2, 3, 4]);
        _offers.OnOffered([5]);
        _offers.OnOffered([6, 7]);

        Assert.Equal((1, 1, 0), (_offers.OnGrant(3, Now), _offers.OnGrant(0, Now), _offers.OnGrant(2, Now)));
        Assert.Equal([1L, 2L], _offers.TakeGranted(2));
        Assert.Equal([3L, 6L], _offers.TakeGranted(2));
        Assert.Equal([7L], _offers.TakeGranted(2));
        Assert.True(_offers.IsEmpty);
    }

    [Fact]
    public void A_driver_asks_first_only_for_a_while_after_a_rejection()
    {
        Assert.False(_offers.AsksFirst(Now));
        _offers.OnOverloaded(Now);
        _offers.OnOffered([1]);
        _offers.OnGrant(1, Now + Duration.FromSeconds(1));

        Assert.True(_offers.AsksFirst(Now + Duration.FromSeconds(1.9)));
        Assert.False(_offers.AsksFirst(Now + Duration.FromSeconds(2)));
    }

    [Fact]
    public void A_grant_of_more_than_was_offered_is_an_error()
    {
        _offers.OnOffered([1]);

        Assert.Throws<FormatException>(() => _offers.OnGrant(2, Now));
    }
}
