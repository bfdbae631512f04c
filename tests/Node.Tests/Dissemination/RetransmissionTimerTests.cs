using Aurigraph.Node.Dissemination;

namespace Aurigraph.Node.Tests.Dissemination;

public sealed class RetransmissionTimerTests
{
    [Theory]
    [InlineData(50, 200)]
    [InlineData(600, 600)]
    public void The_first_batch_gets_an_election_timeout_but_no_less_than_later_batches(int electionTimeoutMs, int expectedMs)
    {
        var electionTimeout = Duration.FromMilliseconds(electionTimeoutMs);

        var timer = new RetransmissionTimer(electionTimeout, electionTimeout);

        Assert.Equal(Duration.FromMilliseconds(expectedMs), timer.Timeout);
    }
}
