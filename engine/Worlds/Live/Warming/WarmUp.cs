using System.Runtime;

namespace Aurigraph.Live.Warming;

/// <summary>Says when a new process has done most of its compiling. Until then, its nodes take part in the network but are not ready,
/// because the transactions of clients would wait behind the compiler. Thread-safe.
/// <para>Neither a start-up profile nor a lower priority for the compiler makes the first seconds faster.</para></summary>
internal static class WarmUp
{
    /// <summary>The cause that a node gives while it is not ready.</summary>
    public const string Reason = "the node has just started, and is compiling its code";

    /// <summary>The longest delay of a node's readiness. A process that is not warm by then serves its clients anyway.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(2.5);

    /// <summary>The compiler counts as idle if it compiles fewer than <see cref="IdleMethods"/> in this time.</summary>
    internal static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(200);

    private const int IdleMethods = 15;

    /// <summary>Completes when some work is done and the compiler is idle, or when a token is cancelled. It never fails.</summary>
    /// <param name="work">Makes the process compile. Its owner handles its errors.</param>
    /// <param name="limit">Ends the wait.</param>
    public static Task WaitAsync(Task work, CancellationToken limit) =>
        WaitAsync(work, () => JitInfo.GetCompiledMethodCount(), () => Task.Delay(Glance, limit), limit);

    /// <summary>The same with a given count of compiled methods, and a given pause between two readings of it.</summary>
    internal static async Task WaitAsync(Task work, Func<long> compiled, Func<Task> pause, CancellationToken limit)
    {
        await work.WaitAsync(limit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (!limit.IsCancellationRequested)
        {
            long before = compiled();
            await pause().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (compiled() - before < IdleMethods)
                return;
        }
    }
}
