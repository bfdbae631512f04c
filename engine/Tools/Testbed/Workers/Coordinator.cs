using System.Net;
using Akka.Actor;
using Aurigraph.Runs.Jobs;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Workers;

/// <summary>Runs jobs on the workers that join it. It runs none itself, and keeps nothing on disk; <see cref="CachingRunner"/> lets the
/// results survive it.</summary>
public sealed class Coordinator : IJobRunner, IAsyncDisposable
{
    private const int ReminderSeconds = 30;

    private static readonly TimeSpan GoodbyeTimeout = TimeSpan.FromSeconds(3);

    private readonly JobBoard _board = new();
    private readonly TaskCompletionSource _closing = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly IPEndPoint _listen;
    private readonly ClusterSettings _settings;
    private readonly MemberSystems _systems;
    private readonly Task _running;

    /// <summary>Starts to listen for workers.</summary>
    /// <exception cref="ClusterException">The address or the credentials cannot be used.</exception>
    public Coordinator(IPEndPoint listen, ClusterSettings settings)
    {
        MemberSystems.RequireFree(listen);
        (_listen, _settings, _systems) = (listen, settings, new MemberSystems(settings, listen));
        _running = Task.WhenAll(ServeAsync(), WatchForWorkersAsync());
    }

    /// <inheritdoc/>
    public int Slots => Math.Max(1, _board.Slots);

    private string Invitation => $"Start workers with `aurigraph-sim worker --join {_listen}`"
        + (_settings.Certificates is not null ? " and their certificates." : _systems.IsSecure ? " and the same --secret." : ".");

    /// <inheritdoc/>
    public async Task<TResult> RunAsync<TResult>(IJob<TResult> job, CancellationToken cancellation)
        where TResult : class =>
        JobJson.Read<TResult>(await _board.PostAsync(job.GetType().Name, JobJson.Write(job), cancellation).ConfigureAwait(false));

    /// <summary>Says goodbye to the workers, which drop the jobs that they still have.</summary>
    public async ValueTask DisposeAsync()
    {
        _board.Close(new ObjectDisposedException(nameof(Coordinator)));
        _closing.TrySetResult();
        await _running.ConfigureAwait(false);
        _systems.Dispose();
    }

    private async Task ServeAsync()
    {
        try
        {
            // The split-brain resolver may remove even the coordinator if only some members reach each other. It then founds a new cluster.
            while (!_closing.Task.IsCompleted)
            {
                ActorSystem system = _systems.Create(_listen, MemberSystems.Coordinator);
                IActorRef actor = system.ActorOf(Props.Create<CoordinatorActor>(_board, _settings), MemberSystems.Coordinator);
                _settings.Log($"Coordinator {_settings.Build} listens {(_systems.IsSecure ? "with" : "without")} TLS. {Invitation}");
                Task ended = Task.WhenAny(actor.WatchAsync(), system.WhenTerminated);
                await Task.WhenAny(ended, _closing.Task).ConfigureAwait(false);
                actor.Tell(new CoordinatorActor.Close());
                await Task.WhenAny(ended, Task.Delay(GoodbyeTimeout)).ConfigureAwait(false);
                await system.Terminate().ConfigureAwait(false);
            }
        }
        catch (Exception problem) when (!_closing.Task.IsCompleted)
        {
            _board.Close(problem); // Every job throws it.
        }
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
