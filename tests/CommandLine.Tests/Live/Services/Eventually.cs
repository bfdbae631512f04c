using System.Diagnostics;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>Waits for conditions, long enough for a busy machine.</summary>
internal static class Eventually
{
    public static Task HoldsAsync(Func<bool> condition, Func<string> what) => HoldsAsync(() => Task.FromResult(condition()), what);

    public static async Task HoldsAsync(Func<Task<bool>> condition, Func<string> what)
    {
        var waited = Stopwatch.StartNew();
        using PeriodicTimer pause = new(TimeSpan.FromMilliseconds(50));
        while (!await condition())
        {
            if (waited.Elapsed > TimeSpan.FromSeconds(60))
                throw new TimeoutException($"This did not happen within a minute: {what()}");
            await pause.WaitForNextTickAsync();
        }
    }
}
