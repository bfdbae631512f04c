namespace Aurigraph.Runs.Jobs;

/// <summary>Runs jobs, in this process or on workers. Callable from any thread.</summary>
public interface IJobRunner
{
    /// <summary>How many jobs run at a time; at least 1. It changes when workers come and go.</summary>
    int Slots { get; }

    /// <summary>Runs a job as soon as a slot is free. A runner with workers fails if none joins in time.</summary>
    /// <exception cref="JobFailedException">The job failed on a worker. In this process, a job throws its own exception.</exception>
    /// <exception cref="OperationCanceledException">The job was cancelled.</exception>
    Task<TResult> RunAsync<TResult>(IJob<TResult> job, CancellationToken cancellation)
        where TResult : class;

    /// <summary>Runs work in this process; the work may start jobs. A runner with a cache saves the result, as it does for a job.</summary>
    /// <param name="input">All that the result depends on. Its type must be from the assembly that does the work.</param>
    /// <param name="work">The work.</param>
    Task<TResult> KeepAsync<TResult>(object input, Func<Task<TResult>> work)
        where TResult : class => work();
}
