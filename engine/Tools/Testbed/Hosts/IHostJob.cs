using Aurigraph.Runs.Progress;

namespace Aurigraph.Testbed.Hosts;

/// <summary>Work that measures the host that does it. It is plain data, like every job, and a worker must list its kind.</summary>
/// <typeparam name="TResult">The result.</typeparam>
public interface IHostJob<out TResult>
    where TResult : class
{
    /// <summary>Does the work on the calling thread.</summary>
    /// <param name="folder">An existing folder for its files.</param>
    /// <param name="display">Reaches the user of the coordinator.</param>
    /// <param name="cancellation">Cancels the work.</param>
    /// <exception cref="LiveRunException">The host cannot be measured.</exception>
    /// <exception cref="OperationCanceledException">The job was cancelled.</exception>
    TResult Run(string folder, IProgressDisplay display, CancellationToken cancellation);
}
