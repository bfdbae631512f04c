using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Ordering.Tests.Harness;
using Aurigraph.Units;

namespace Aurigraph.Ordering.Tests.Bodies;

/// <summary>validator-1 leads, and each validator may be asked for two bodies at a time.</summary>
public sealed class PullTrackerTests
{
    private static readonly NodeId Other = Given.V3;

    private readonly PullTracker _pulls = new(new ByteCount(2_000), countMax: 100, slowdown: 1);

    [Fact]
    public void At_first_other_voters_are_asked_only_for_what_exceeds_the_limit_of_the_leader()
    {
        NodeId?[] asked = [.. Enumerable.Range(1, 5).Select(sequence => Ask(sequence))];

        Assert.Equal([Given.V1, Given.V1, Other, Other, null], asked);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void After_a_second_without_a_break_the_voter_with_the_fewest_requests_is_asked(bool hasBreak)
    {
        Ask(1);
        if (hasBreak)
        {
            _pulls.Complete(Batch(1).Id, VirtualTime.Zero);
            Ask(2, atSecond: 1);
        }

        Assert.Equal(hasBreak ? Given.V1 : Other, Ask(3, atSecond: 1));
    }

    [Fact]
    public void An_answer_makes_room_at_the_validator_that_was_asked()
    {
        for (int sequence = 1; sequence <= 4; sequence++)
            Ask(sequence);

        _pulls.Complete(Batch(3).Id, VirtualTime.Zero);

        Assert.Equal(Other, Ask(5));
    }

    [Fact]
    public void A_voter_that_has_not_answered_is_left_alone_for_a_while()
    {
        for (int sequence = 1; sequence <= 3; sequence++)
            Ask(sequence);

        _pulls.Request(Batch(3), Given.V1, VirtualTime.Zero);

        Assert.Equal(3_000, _pulls.Bytes);
        Assert.Null(Ask(4, atSecond: 2));
        Assert.Equal(Other, Ask(4, atSecond: 3));
    }

    [Fact]
    public void A_request_to_a_silent_voter_expires_although_the_leader_keeps_answering()
    {
        var lateness = new PushDelay(Duration.FromMilliseconds(40));
        VirtualTime later = VirtualTime.Zero + Duration.FromMilliseconds(100);
        for (int sequence = 1; sequence <= 3; sequence++)
            Ask(sequence);

        _pulls.Complete(Batch(1).Id, later);

        Assert.Equal((true, false), (_pulls.IsPending(Batch(2).Id, later, lateness), _pulls.IsPending(Batch(3).Id, later, lateness)));
    }

    private static BatchReference Batch(long sequence) => Given.Reference(Given.B1, sequence);

    private NodeId? Ask(long sequence, int atSecond = 0)
    {
        VirtualTime now = VirtualTime.Zero + Duration.FromSeconds(atSecond);
        NodeId? source = _pulls.SourceFor(Batch(sequence), Given.V1, [Given.V1, Other], now);
        if (source is { } chosen)
            _pulls.Request(Batch(sequence), chosen, now);
        return source;
    }
}
