using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Aurigraph.Runs.Jobs;
using Aurigraph.Testbed.Hosts.Serving;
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

    /// <summary>Each try starts an actor system, which must not disturb a live run on the same machine.</summary>
    private static readonly TimeSpan UnwantedPause = TimeSpan.FromSeconds(5);

    private HostPorts? _ports;

    /// <summary>Name of the worker in messages; by default the machine and the process.</summary>
    public string Name { get; init; } = $"{Environment.MachineName}/{Environment.ProcessId}";

    /// <summary>Where other members reach it; null for a free port of the address that leads to the coordinator. In a live run, the
    /// nodes use this port and the following ones, and the worker a free one.</summary>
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
            if (end is SessionEnd.Finished or SessionEnd.Lost)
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
            await Task.Delay(end == SessionEnd.OtherRole ? UnwantedPause : RetryPause, cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Connects without Akka first, which shows why there is no answer, and which own address leads to the coordinator.</summary>
    /// <returns>The end, and what to tell the user if there was no answer.</returns>
    private async Task<(SessionEnd End, string Problem)> AttemptAsync(MemberSystems systems, CancellationToken cancellation)
    {
        IPAddress own;
        try
        {
            using var socket = new Socket(coordinator.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            await socket.ConnectAsync(coordinator, cancellation).AsTask().WaitAsync(ConnectTimeout, cancellation).ConfigureAwait(false);
            own = ((IPEndPoint)socket.LocalEndPoint!).Address;
        }
        catch (Exception failure) when (failure is SocketException or TimeoutException)
        {
            return (SessionEnd.Unanswered, $"No coordinator answers at {coordinator}: {failure.Message.TrimEnd('.')}. "
                + $"Start one with `{ProgramName.Text} {(Host is null ? "sweep FILE" : "run FILE --live")} "
                + $"--cluster --listen {coordinator}`"
                + (systems.IsSecure ? " and the same secret or authority." : "."));
        }
        // A host learns only from the answer whether the coordinator has jobs instead, and those need another actor system.
        SessionEnd end = SessionEnd.OtherRole;
        if (Host is not null)
            end = await ServeAsHostAsync(Host, systems, own, cancellation).ConfigureAwait(false);
        if (end == SessionEnd.OtherRole)
            end = await RunJobsAsync(systems, own, cancellation).ConfigureAwait(false);
        return (end, end == SessionEnd.OtherRole
            ? $"The coordinator at {coordinator} has no jobs. A live run takes only workers with --as-host."
            : $"{coordinator} accepts connections, but does not admit this worker. Check that it is the --listen address of a coordinator "
                + "of this version, and that both have the same secret or certificates of the same authority.");
    }

    private async Task<SessionEnd> ServeAsHostAsync(HostOffer offer, MemberSystems systems, IPAddress own, CancellationToken cancellation)
    {
        var session = new WorkerSession(systems.AddressOf(coordinator), Name, settings, offer.Id, slots: 0);
        var host = new HostSession(offer, settings.Kinds, _ports ??= new HostPorts(Listen), own, session.Link, settings.Log);
        Task serving = host.ServeAsync();
        try
        {
            SessionEnd end = await AttendAsync(session, systems, new IPEndPoint(Listen?.Address ?? own, 0), cancellation)
                .ConfigureAwait(false);
            if (end == SessionEnd.Lost)
                settings.Log($"The coordinator is gone: {await session.Link.Ended.ConfigureAwait(false)}.");
            return end;
        }
        finally
        {
            await serving.ConfigureAwait(false);
            Runs += host.Runs;
        }
    }

    private async Task<SessionEnd> RunJobsAsync(MemberSystems systems, IPAddress own, CancellationToken cancellation)
    {
        var session = new WorkerSession(systems.AddressOf(coordinator), Name, settings, host: null, runner.Slots);
        var jobs = new JobSession(runner, settings.Kinds, session.Link);
        Task serving = jobs.ServeAsync();
        try
        {
            return await AttendAsync(session, systems, Listen ?? new IPEndPoint(own, 0), cancellation).ConfigureAwait(false);
        }
        finally
        {
            await serving.ConfigureAwait(false);
            Completed += jobs.Completed;
        }
    }

    /// <summary>Keeps the worker in the cluster until the session ends. Then the link ends, and with it the work.</summary>
    private async Task<SessionEnd> AttendAsync(
        WorkerSession session, MemberSystems systems, IPEndPoint listen, CancellationToken cancellation)
    {
        ActorSystem? system = null;
        try
        {
            system = systems.Create(listen, session.Role, isCoordinator: false, session.NoteRejection, session.NoteFailedHandshake);
            system.RegisterOnTermination(session.GiveUp);
            system.ActorOf(Props.Create<WorkerActor>(session), "worker");
            return await session.End.Task.WaitAsync(cancellation).ConfigureAwait(false);
        }
        finally
        {
            if (system is not null)
                await system.Terminate().ConfigureAwait(false);
            session.Link.End();
            if (session is { HasRejected: true, IsEnlisted: false })
                await systems.ShowCertificateAsync(coordinator, ConnectTimeout).ConfigureAwait(false);
        }
    }
}
