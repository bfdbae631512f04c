using System.Diagnostics;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>Waits for conditions for minutes, because some of them need a whole live run on a busy machine.</summary>
internal static class Eventually
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    public static Task HoldsAsync(Func<bool> condition, Func<string> what) => HoldsAsync(() => Task.FromResult(condition()), what);

    public static async Task HoldsAsync(Func<Task<bool>> condition, Func<string> what)
    {
        var waited = Stopwatch.StartNew();
        using PeriodicTimer pause = new(TimeSpan.FromMilliseconds(50));
        while (!await condition())
        {
            if (waited.Elapsed > Patience)
                throw new TimeoutException($"This did not happen within {Patience}: {what()}");
            await pause.WaitForNextTickAsync();
        }
    }
}
