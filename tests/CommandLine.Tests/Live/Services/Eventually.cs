using System.Diagnostics;
using Aurigraph.CommandLine.Tests.Running;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>Waits for conditions as long as for a command, because some of them need a whole live run on a busy machine.</summary>
internal static class Eventually
{
    public static Task HoldsAsync(Func<bool> condition, Func<string> what) => HoldsAsync(() => Task.FromResult(condition()), what);

    public static async Task HoldsAsync(Func<Task<bool>> condition, Func<string> what)
    {
        var waited = Stopwatch.StartNew();
        using PeriodicTimer pause = new(TimeSpan.FromMilliseconds(50));
        while (!await condition())
        {
            if (waited.Elapsed > CommandProcess.Deadline)
                throw new TimeoutException($"This did not happen within {CommandProcess.Deadline}: {what()}");
            await pause.WaitForNextTickAsync();
        }
    }
}
