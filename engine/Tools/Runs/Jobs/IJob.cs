namespace Aurigraph.Runs.Jobs;

/// <summary>Work that any process of the same build can do. Its fields hold all of its input, and equal input gives an equal result.
/// Jobs and results are plain data; see <see cref="JobJson"/>.</summary>
/// <typeparam name="TResult">The result.</typeparam>
public interface IJob<out TResult>
    where TResult : class
{
    /// <summary>Does the work on the calling thread.</summary>
    /// <exception cref="OperationCanceledException">The job was cancelled. It then returns no partial result.</exception>
    TResult Run(CancellationToken cancellation);
}
