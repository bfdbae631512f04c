using Aurigraph.Studies.Capacity;

namespace Aurigraph.Studies.Tests.Capacity;

public sealed class HeadStartTests
{
    [Fact]
    public async Task A_right_guess_gives_the_result_of_the_work_that_it_began()
    {
        var result = new TaskCompletionSource<string>();
        await using HeadStart<string, string> early = Guessing("a", (_, _) => result.Task);

        Task<string?> taken = early.TakeAsync("a");
        result.SetResult("done");

        Assert.Equal("done", await taken);
    }

    [Theory]
    [InlineData("b")]
    [InlineData(null)]
    public async Task Work_for_a_wrong_guess_is_stopped_and_gives_nothing(string? input)
    {
        Task<string>? work = null;
        await using HeadStart<string, string> early =
            Guessing("a", (_, token) => work = new TaskCompletionSource<string>().Task.WaitAsync(token));

        Assert.Null(await early.TakeAsync(input));
        Assert.True(work!.IsCanceled);
    }

    [Fact]
    public async Task A_finished_result_of_a_wrong_guess_is_not_used()
    {
        await using HeadStart<string, string> early = Guessing("a", (input, _) => Task.FromResult(input));

        Assert.Null(await early.TakeAsync("b"));
    }

    [Fact]
    public async Task A_guess_that_comes_after_the_true_input_begins_no_work()
    {
        var guess = new TaskCompletionSource<string?>();
        await using var early = new HeadStart<string, string>(
            _ => guess.Task, (_, _) => throw new InvalidOperationException("The work began."), CancellationToken.None);

        Task<string?> taken = early.TakeAsync("a");
        guess.SetResult("a");

        Assert.Null(await taken);
    }

    [Fact]
    public async Task A_failure_of_needless_work_is_not_hidden()
    {
        HeadStart<string, string> early = Guessing("a", (_, _) => Task.FromException<string>(new InvalidDataException()));

        await Assert.ThrowsAsync<InvalidDataException>(() => early.DisposeAsync().AsTask());
    }

    private static HeadStart<string, string> Guessing(string guess, Func<string, CancellationToken, Task<string>> work) =>
        new(_ => Task.FromResult<string?>(guess), work, CancellationToken.None);
}
