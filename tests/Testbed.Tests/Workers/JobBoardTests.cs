using Aurigraph.Testbed.Workers;

namespace Aurigraph.Testbed.Tests.Workers;

public sealed class JobBoardTests
{
    private readonly JobBoard _board = new();
    private readonly List<string> _sent = [];

    [Fact]
    public void A_worker_gets_a_job_for_each_slot_and_the_next_one_when_it_answers()
    {
        _ = (Post("a"), Post("b"), Post("c"), Post("d"));
        Enlist("one", slots: 2);
        Assert.Equal(["one a", "one b"], _sent);

        _board.Complete("one", new Completion(2, "done"));
        _board.Complete("one", new Completion(2, "twice"));

        Assert.Equal(["one a", "one b", "one c"], _sent);
    }

    [Fact]
    public async Task The_job_of_a_lost_worker_goes_first_to_another_and_a_late_answer_does_not_count()
    {
        (Task<string> result, _) = (Post("a"), Post("b"));
        Enlist("one");
        _board.Remove("one", isLost: true);
        Enlist("two");
        Assert.Equal(["one a", "two a"], _sent);

        _board.Complete("one", new Completion(1, "late"));
        _board.Complete("two", new Completion(1, "done"));

        Assert.Equal("done", await result);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_job_fails_when_its_workers_keep_dying_but_not_when_they_leave(bool isLost)
    {
        Task<string> result = Post("a");
        for (int i = 0; i < JobBoard.LossesMax; i++)
        {
            Assert.False(result.IsCompleted);
            Enlist("one");
            _board.Remove("one", isLost);
        }

        Assert.Equal(isLost, result.IsFaulted);
    }

    [Fact]
    public void A_cancelled_job_is_not_assigned()
    {
        _ = (_board.PostAsync("", "a", new CancellationToken(canceled: true)), Post("b"));
        Enlist("one");

        Assert.Equal(["one b"], _sent);
    }

    private Task<string> Post(string job) => _board.PostAsync("", job, CancellationToken.None);

    private void Enlist(string worker, int slots = 1) => _board.Enlist(worker, slots, a => _sent.Add($"{worker} {a.Job}"));
}
