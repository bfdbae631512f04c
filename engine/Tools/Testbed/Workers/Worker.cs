using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Aurigraph.Runs.Jobs;
using Aurigraph.Testbed.Hosts.Serving;
using Aurigraph.Testbed.Hosts.Wire;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Workers;

/// <summary>Serves one coordinator after another at the same address. It writes no files, unless it is a host of live runs.</summary>
/// <param name="coordinator">Address of the coordinator.</param>
/// <param name="runner">Runs the jobs.</param>
/// <param name="settings">The settings.</param>
public sealed class Worker(IPEndPoint coordinator, IJobRunner runner, ClusterSettings settings)
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(3);

    private HostPorts? _ports;

    /// <summary>Name of the worker in messages; by default the machine and the process.</summary>
    public string Name { get; init; } = $"{Environment.MachineName}/{Environment.ProcessId}";

    /// <summary>Where other members reach it; null for a free port of the address that leads to the coordinator. The nodes of a
    /// host use this port and the following ones.</summary>
    public IPEndPoint? Listen { get; init; }

    /// <summary>Its offer for live runs; null if it only simulates.</summary>
    public HostOffer? Host { get; init; }

    /// <summary>How many live runs it took part in, in the sessions that have ended.</summary>
    public int Runs { get; private set; }

    /// <summary>How many jobs it completed in the sessions that have ended.</summary>
    public int Completed { get; private set; }

    /// <summary>Works until a coordinator has finished and no other one follows within <see cref="ClusterSettings.Wait"/>.</summary>
    /// <exception cref="ClusterException">The coordinator refused the worker, never answered, or did not come back; or the address or the
    /// credentials cannot be used.</exception>
    /// <exception cref="OperationCanceledException">The worker was stopped. It has given its jobs back.</exception>
    public async Task RunAsync(CancellationToken cancellation)
    {
        using var systems = new MemberSystems(settings, coordinator, Listen ?? coordinator);
        if (Listen is not null)
            MemberSystems.RequireFree(Listen);
        string wait = NumberFormat.Span(settings.Wait.TotalSeconds);
        var alone = Stopwatch.StartNew();
        (bool isFinished, string? told) = (false, null);
        while (true)
        {
            (SessionEnd end, string problem) = await AttemptAsync(systems, cancellation).ConfigureAwait(false);
            if (end != SessionEnd.Unanswered)
            {
                (isFinished, told) = (end == SessionEnd.Finished, null);
                alone.Restart();
                settings.Log($"The coordinator at {coordinator} {(isFinished ? "has finished" : "was lost")}; "
                    + $"waiting up to {wait} for the next one.");
            }
            else if (alone.Elapsed >= settings.Wait)
            {
                if (isFinished)
                    return;
                throw new ClusterException($"{problem} Gave up after {wait} (--wait).");
            }
            else if (!isFinished && problem != told)
            {
                told = problem;
                settings.Log($"{problem} Retrying for up to {wait}.");
            }
            await Task.Delay(RetryPause, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Connects without Akka first, which shows why there is no answer, and which own address leads to the coordinator.</summary>
    /// <returns>The end, and what to tell the user if there was no answer.</returns>
    private async Task<(SessionEnd End, string Problem)> AttemptAsync(MemberSystems systems, CancellationToken cancellation)
    {
        IPAddress own;
        try
        {
            using var socket = new Socket(coordinator.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            await socket.ConnectAsync(coordinator, cancellation).AsTask().WaitAsync(ConnectTimeout, cancellation).ConfigureAwait(false);
            own = ((IPEndPoint)socket.LocalEndPoint!).Address;
            if (Host is not null && await HostAsync(Host, socket, systems, cancellation).ConfigureAwait(false) is { } end)
                return (end, "");
        }
        catch (Exception failure) when (failure is SocketException or TimeoutException or IOException)
        {
            return (SessionEnd.Unanswered, $"No coordinator answers at {coordinator}: {failure.Message.TrimEnd('.')}. "
                + $"Start one with `aurigraph-sim {(Host is null ? "sweep FILE" : "run FILE --live")} --cluster --listen {coordinator}`"
                + (systems.IsSecure ? " and the same secret or authority." : "."));
        }
        return (await ServeAsync(systems, Listen ?? new IPEndPoint(own, 0), cancellation).ConfigureAwait(false),
            $"{coordinator} accepts connections, but does not admit this worker. Check that it is the --listen address of a coordinator, "
            + "and that both have the same secret or certificates of the same authority."
            + (Host is null ? " A live run takes only workers with --as-host." : ""));
    }

    /// <summary>Serves a coordinator of live runs. Returns null if the other side is none.</summary>
    private async Task<SessionEnd?> HostAsync(HostOffer offer, Socket socket, MemberSystems systems, CancellationToken cancellation)
    {
        IPAddress own = ((IPEndPoint)socket.LocalEndPoint!).Address;
        if (await JoinAsync(offer, socket, systems, cancellation).WaitAsync(HostHandshake.Timeout, cancellation).ConfigureAwait(false)
            is not { } stream)
            return null;
        settings.Log($"Joined {coordinator} as host {offer.Id}, {(systems.IsSecure ? "with" : "without")} TLS.");
        using var link = new HostLink(socket, stream);
        var session = new HostSession(offer, settings.Kinds, _ports ??= new HostPorts(Listen), own, link, settings.Log);
        try
        {
            return await session.ServeAsync(cancellation).ConfigureAwait(false);
        }
        finally
        {
            Runs += session.Runs;
        }
    }

    private async Task<Stream?> JoinAsync(HostOffer offer, Socket socket, MemberSystems systems, CancellationToken cancellation)
    {
        if (await HostHandshake.ConnectAsync(socket, systems.Security, cancellation).ConfigureAwait(false) is not { } stream)
            return null;
        await HostHandshake.WriteAsync(stream, settings.Build, cancellation).ConfigureAwait(false);
        await HostHandshake.WriteAsync(stream, offer.Id, cancellation).ConfigureAwait(false);
        return await HostHandshake.ReadAsync(stream, cancellation).ConfigureAwait(false) is { Length: > 0 } refusal
            ? throw new ClusterException($"The coordinator at {coordinator} refuses this worker. {refusal}") : stream;
    }

    private async Task<SessionEnd> ServeAsync(MemberSystems systems, IPEndPoint listen, CancellationToken cancellation)
    {
        using var over = new CancellationTokenSource();
        var session = new WorkerSession(systems.AddressOf(coordinator), Name, runner, settings, over.Token);
        ActorSystem system = systems.Create(listen, "worker");
        try
        {
            // Akka.Remote ends the actor system when a TLS handshake that it began fails.
            system.RegisterOnTermination(session.GiveUp);
            system.ActorOf(Props.Create<WorkerActor>(session), "worker");
            return await session.End.Task.WaitAsync(cancellation).ConfigureAwait(false);
        }
        finally
        {
            await over.CancelAsync().ConfigureAwait(false);
            await system.Terminate().ConfigureAwait(false);
            Completed += session.Completed;
        }
    }
}
