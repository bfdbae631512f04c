using Aurigraph.Testbed.Workers;

namespace Aurigraph.Testbed.Tests.Workers;

/// <summary>A link whose other side takes nothing.</summary>
public sealed class MemberLinkTests
{
    private readonly MemberLink _link = new(MemberRole.Host);

    [Fact]
    public async Task A_sender_that_waits_for_room_never_overflows_the_link_and_goes_on_when_it_ends()
    {
        var hasBegun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var sending = Task.Run(() =>
        {
            for (int part = 0; part < 20_000; part++)
            {
                _link.WaitForRoom();
                _link.Send("part");
                hasBegun.TrySetResult();
            }
        });
        await hasBegun.Task;

        _link.End("it was cut off");

        await sending.WaitAsync(Stuck.After);
        Assert.Equal("it was cut off", await _link.Ended);
    }

    [Fact]
    public async Task Texts_that_pile_up_end_the_link()
    {
        for (int order = 0; order < 20_000; order++)
            _link.Send("order");

        Assert.True(_link.Ended.IsCompleted);
        Assert.Contains("has not taken", await _link.Ended, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Nothing_arrives_after_a_text_that_could_not_be_handled()
    {
        List<string> arrived = [];
        _link.Listen(arrival =>
        {
            arrived.Add(arrival.Text);
            throw new IOException("the disk is full");
        });

        _link.Deliver("first");
        _link.Deliver("second");

        Assert.Equal(["first"], arrived);
        Assert.Contains("the disk is full", await _link.Ended, StringComparison.Ordinal);
    }
}
