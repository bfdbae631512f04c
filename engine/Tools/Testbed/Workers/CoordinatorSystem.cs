using System.Net;
using Akka.Actor;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Workers;

/// <summary>Keeps the cluster of a coordinator open for workers, be it for jobs or for live runs.</summary>
internal sealed class CoordinatorSystem : IAsyncDisposable
{
    private static readonly TimeSpan GoodbyeTimeout = TimeSpan.FromSeconds(3);

    private readonly TaskCompletionSource _closing = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly IPEndPoint _listen;
    private readonly ClusterSettings _settings;
    private readonly IRoster _roster;
    private readonly MemberSystems _systems;
    private readonly Task _serving;
    private string? _lastRejection;

    /// <summary>Starts to listen for workers.</summary>
    /// <param name="listen">The address.</param>
    /// <param name="settings">The settings.</param>
    /// <param name="roster">Gets the workers.</param>
    /// <param name="failed">Learns why no more workers can join.</param>
    /// <exception cref="ClusterException">The address or the credentials cannot be used.</exception>
    public CoordinatorSystem(IPEndPoint listen, ClusterSettings settings, IRoster roster, Action<Exception> failed)
    {
        (_listen, _settings, _roster, _systems) = (listen, settings, roster, new MemberSystems(settings, listen));
        MemberSystems.RequireFree(listen);
        _serving = ServeAsync(failed);
    }

    /// <summary>A sentence on the latest connection that had other credentials; null if there was none.</summary>
    public string? LastRejection => Volatile.Read(ref _lastRejection);

    /// <summary>Tells the user how to start a worker.</summary>
    /// <param name="host">What to write for the ID, if the workers are hosts.</param>
    public string Invitation(string host = "ID")
    {
        string command = _roster.Role == MemberRole.Host
            ? $"On each host, start `{ProgramName.Text} worker --join {_listen} --as-host {host}`"
            : $"On each machine, start `{ProgramName.Text} worker --join {_listen}`";
        if (_settings.Certificates is not null)
            return $"{command} with its certificates.";
        return _systems.IsSecure ? $"{command} with the same --secret." : $"{command}.";
    }

    /// <summary>Says goodbye to the workers.</summary>
    public async ValueTask DisposeAsync()
    {
        _closing.TrySetResult();
        await _serving.ConfigureAwait(false);
        _systems.Dispose();
    }

    private async Task ServeAsync(Action<Exception> failed)
    {
        try
        {
            // The split-brain resolver may remove even the coordinator if only some members reach each other. It then founds a new cluster.
            while (!_closing.Task.IsCompleted)
            {
                ActorSystem system = _systems.Create(_listen, _roster.Role, isCoordinator: true, NoteRejection);
                IActorRef actor = system.ActorOf(Props.Create<CoordinatorActor>(_roster, _settings), MemberSystems.Coordinator);
                _settings.Log($"Coordinator {_settings.Build} listens {(_systems.IsSecure ? "with" : "without")} TLS. {Invitation()}");
                Task ended = Task.WhenAny(actor.WatchAsync(), system.WhenTerminated);
                await Task.WhenAny(ended, _closing.Task).ConfigureAwait(false);
                actor.Tell(new CoordinatorActor.Close());
                await Task.WhenAny(ended, Task.Delay(GoodbyeTimeout)).ConfigureAwait(false);
                await system.Terminate().ConfigureAwait(false);
            }
        }
        catch (Exception problem) when (!_closing.Task.IsCompleted)
        {
            failed(problem);
        }
    }

    /// <summary>Only names a stranger, who must not be able to end the command.</summary>
    private void NoteRejection(string from)
    {
        string rejection = $"A connection from {from} was refused: it has other credentials.";
        if (Interlocked.Exchange(ref _lastRejection, rejection) != rejection)
            _settings.Log(rejection);
    }
}
