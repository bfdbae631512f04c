using System.Threading.Channels;

namespace Aurigraph.Runs.Jobs;

/// <summary>Runs jobs in this process, each on a thread of its own. Jobs get the free slots in the order of the calls.</summary>
public sealed class LocalRunner : IJobRunner
{
    private readonly Channel<bool> _taken;

    /// <summary>Creates a runner.</summary>
    /// <param name="slots">How many jobs run at a time; at least 1.</param>
    public LocalRunner(int slots)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(slots, 1);
        Slots = slots;
        _taken = Channel.CreateBounded<bool>(slots);
    }

    /// <inheritdoc/>
    public int Slots { get; }

    /// <inheritdoc/>
    public async Task<TResult> RunAsync<TResult>(IJob<TResult> job, CancellationToken cancellation)
        where TResult : class
    {
        await _taken.Writer.WriteAsync(true, cancellation).ConfigureAwait(false);
        try
        {
            return await Task.Factory
                .StartNew(() => job.Run(cancellation), cancellation, TaskCreationOptions.LongRunning, TaskScheduler.Default)
                .ConfigureAwait(false);
        }
        finally
        {
            _taken.Reader.TryRead(out _);
        }
    }
}
