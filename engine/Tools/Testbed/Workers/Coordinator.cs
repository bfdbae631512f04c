using System.Net;
using Aurigraph.Runs.Jobs;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Workers;

/// <summary>Runs jobs on the workers that join it. It runs none itself, and keeps nothing on disk; <see cref="CachingRunner"/> lets the
/// results survive it.</summary>
public sealed class Coordinator : IJobRunner, IAsyncDisposable
{
    private const int ReminderSeconds = 30;

    private readonly JobBoard _board = new();
    private readonly TaskCompletionSource _closing = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly ClusterSettings _settings;
    private readonly CoordinatorSystem _system;
    private readonly Task _watching;

    /// <summary>Starts to listen for workers.</summary>
    /// <exception cref="ClusterException">The address or the credentials cannot be used.</exception>
    public Coordinator(IPEndPoint listen, ClusterSettings settings)
    {
        _settings = settings;
        _system = new CoordinatorSystem(listen, settings, new JobRoster(_board, settings.Log), _board.Close);
        _watching = WatchForWorkersAsync();
    }

    /// <inheritdoc/>
    public int Slots => Math.Max(1, _board.Slots);

    private string Invitation => _system.Invitation();

    /// <inheritdoc/>
    public async Task<TResult> RunAsync<TResult>(IJob<TResult> job, CancellationToken cancellation)
        where TResult : class =>
        JobJson.Read<TResult>(await _board.PostAsync(job.GetType().Name, JobJson.Write(job), cancellation).ConfigureAwait(false));

    /// <summary>Says goodbye to the workers, which drop the jobs that they still have.</summary>
    public async ValueTask DisposeAsync()
    {
        _board.Close(new ObjectDisposedException(nameof(Coordinator)));
        _closing.TrySetResult();
        await _watching.ConfigureAwait(false);
        await _system.DisposeAsync().ConfigureAwait(false);
    }

    private async Task WatchForWorkersAsync()
    {
        int alone = 0;
        while (await Task.WhenAny(_closing.Task, Task.Delay(TimeSpan.FromSeconds(1))).ConfigureAwait(false) != _closing.Task)
        {
            alone = _board.Slots > 0 ? 0 : alone + 1;
            if (alone >= _settings.Wait.TotalSeconds)
                _board.Close(new ClusterException($"There was no worker for {NumberFormat.Span(alone)} (--wait). {Invitation} "
                    + "Then repeat this command; it reuses the results so far."));
            else if (alone > 0 && alone % ReminderSeconds == 0)
                _settings.Log($"No worker; waiting for {NumberFormat.Span(_settings.Wait.TotalSeconds - alone)} more. {Invitation}");
        }
    }
}
