using Aurigraph.Runs.Jobs;

namespace Aurigraph.Runs.Tests.Jobs;

public sealed class JobGroupTests
{
    [Fact]
    public Task A_failure_cancels_the_rest_and_is_what_the_caller_sees() =>
        Assert.ThrowsAsync<InvalidOperationException>(() => JobGroup.AllAsync([false, true], (fails, stop) =>
            fails ? new LocalRunner(1).RunAsync(new EchoJob(""), stop) : new TaskCompletionSource<string>().Task.WaitAsync(stop),
            CancellationToken.None).WaitAsync(TimeSpan.FromMinutes(2)));
}
