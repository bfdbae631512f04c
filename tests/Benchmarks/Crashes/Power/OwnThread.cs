namespace Aurigraph.Benchmarks.Crashes.Power;

/// <summary>Runs work that changes its thread for good, as a namespace or a filter of system calls does.</summary>
internal static class OwnThread
{
    /// <summary>Runs work on a new thread that ends with it, and returns its result or throws its exception.</summary>
    public static T Run<T>(Func<T> work) => Task.Factory
        .StartNew(work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default).GetAwaiter().GetResult();
}
