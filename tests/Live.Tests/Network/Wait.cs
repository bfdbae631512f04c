namespace Aurigraph.Live.Tests.Network;

/// <summary>Waits for a condition, with a deadline.</summary>
internal static class Wait
{
    public static readonly TimeSpan Deadline = Stuck.After;

    public static async Task UntilAsync(Func<bool> condition, string what)
    {
        using var expiry = new CancellationTokenSource(Deadline);
        while (!condition())
        {
            if (expiry.IsCancellationRequested)
                Assert.Fail($"This did not happen within {Deadline.TotalSeconds} s: {what}");
            await Task.Delay(1, CancellationToken.None);
        }
    }
}
