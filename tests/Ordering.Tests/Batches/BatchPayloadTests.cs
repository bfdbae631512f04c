using Aurigraph.Consensus.Log;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Tests.Harness;

namespace Aurigraph.Ordering.Tests.Batches;

public sealed class BatchPayloadTests
{
    private readonly BatchBody _body = Given.Body(Given.Reference(Given.B1, 1));

    [Fact]
    public void Validators_share_the_entry_that_carries_a_body() => Assert.Same(Carrying(1, 5, _body), Carrying(1, 5, _body));

    [Theory]
    [InlineData(2, 5)]
    [InlineData(1, 6)]
    public void A_body_that_is_ordered_again_gets_an_entry_at_its_new_place(long term, long index)
    {
        Carrying(1, 5, _body);
        Assert.Equal($"{term}/{index}", Carrying(term, index, _body).ToString());
    }

    [Fact]
    public void A_changed_copy_of_a_body_gets_an_entry_of_its_own()
    {
        Carrying(1, 5, _body);
        BatchBody copy = _body with { IsTrusted = true };
        Assert.Same(copy, ((BatchPayload)Carrying(1, 5, copy).Payload!).Body);
    }

    private static LogEntry Carrying(long term, long index, BatchBody body) =>
        BatchPayload.Carrying(Given.Entry(term, index, body.Reference), body);
}
