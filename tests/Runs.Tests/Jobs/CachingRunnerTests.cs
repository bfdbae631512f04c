using Aurigraph.Runs.Jobs;

namespace Aurigraph.Runs.Tests.Jobs;

public sealed class CachingRunnerTests : IDisposable
{
    private readonly ScenarioFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Only_a_job_with_the_same_content_reuses_a_result()
    {
        Assert.Equal(("one", 0), await RunAsync("one"));
        Assert.Equal(("two", 0), await RunAsync("two"));
        Assert.Equal(("one", 1), await RunAsync("one"));
    }

    [Theory]
    [InlineData("\"two\"\n")]
    [InlineData("\"o")]
    [InlineData("")]
    public async Task A_damaged_result_is_computed_again(string rest)
    {
        await RunAsync("one");
        string file = _folder[Assert.Single(_folder.Entries)];
        await File.WriteAllTextAsync(file, $"{(await File.ReadAllLinesAsync(file))[0]}\n{rest}");

        Assert.Equal(("one", 0), await RunAsync("one"));
        Assert.Equal(("one", 1), await RunAsync("one"));
    }

    [Fact]
    public async Task Jobs_go_on_if_their_results_cannot_be_saved_and_that_is_said_once()
    {
        List<Exception> said = [];
        var runner = new CachingRunner(new LocalRunner(1), _folder["jobs"]) { OnUnwritable = said.Add };
        Directory.Delete(_folder["jobs"]);

        Assert.Equal("one", await runner.RunAsync(new EchoJob("one"), CancellationToken.None));
        Assert.Equal("two", await runner.RunAsync(new EchoJob("two"), CancellationToken.None));
        Assert.Single(said);
    }

    [Fact]
    public async Task What_a_result_shares_is_still_shared_when_it_is_reused()
    {
        var runner = new CachingRunner(new LocalRunner(1), _folder["jobs"]);
        var shared = new Owner(["a"]);
        Task<Owner[]> KeepAsync() => runner.KeepAsync(new EchoJob("both"), () => Task.FromResult<Owner[]>([shared, shared]));
        await KeepAsync();

        Owner[] reused = await KeepAsync();

        Assert.Equal((1, "a"), (runner.Reused, reused[0].Names[0]));
        Assert.Equal(reused[0], reused[1]);
    }

    private sealed record Owner(IReadOnlyList<string> Names);

    private async Task<(string Result, int Reused)> RunAsync(string text)
    {
        var runner = new CachingRunner(new LocalRunner(1), _folder.Path);
        return (await runner.RunAsync(new EchoJob(text), CancellationToken.None), runner.Reused);
    }
}
