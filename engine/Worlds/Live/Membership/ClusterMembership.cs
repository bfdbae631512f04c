using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Actor.Setup;
using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Membership;

/// <summary>Keeps a process a member of the cluster, for all its nodes. It uses a separate actor system, because a member that the others
/// have removed can only rejoin with a new one. The nodes keep running: they may be healthy and needed for consensus.</summary>
internal sealed class ClusterMembership : IAsyncDisposable
{
    private static readonly TimeSpan LeaderTimeout = TimeSpan.FromSeconds(10);

    private readonly NodeHostOptions _options;
    private readonly IReadOnlyList<NodeId> _nodes;
    private readonly AddressBook _addresses;
    private readonly NodeCredentials _credentials;
    private readonly ILogger _log;
    private readonly TaskCompletionSource _following = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _running;
    private volatile IActorRef _actor = ActorRefs.Nobody;

    /// <summary>Joins the cluster after <see cref="OnFollowing"/>, or after 10 s without a leader.</summary>
    /// <param name="options">The settings of the process.</param>
    /// <param name="nodes">The nodes of the process, in order. It listens on the port of the first.</param>
    /// <param name="addresses">Addresses of all nodes.</param>
    /// <param name="credentials">Credentials of the process.</param>
    public ClusterMembership(NodeHostOptions options, IReadOnlyList<NodeId> nodes, AddressBook addresses, NodeCredentials credentials)
    {
        (_options, _nodes, _addresses, _credentials, _log) = (options, nodes, addresses, credentials, options.Logs.For([.. nodes]));
        Due = Task.WhenAny(_following.Task, Task.Delay(LeaderTimeout, _stop.Token));
        _running = RunAsync();
    }

    /// <summary>Completes when it is time to join. Compiling the code for that takes long, so if all nodes of a machine start at once,
    /// they elect a leader first.</summary>
    public Task Due { get; }

    /// <summary>Completes when the process has begun to contact other members.</summary>
    public Task Started => _started.Task;

    /// <summary>The current members.</summary>
    public MembershipView View { get; } = new();

    /// <summary>It slows down with the other timers of membership.</summary>
    private TimeSpan RejoinAfter => TimeSpan.FromSeconds(_options.Experiment.Live.HardwareSlowdown);

    /// <summary>Checks that the port for membership is free. Akka would report a conflict only in its log.</summary>
    /// <exception cref="ListenException">The node cannot listen on the port.</exception>
    public static void RequirePort(ExperimentDefinition experiment, NodeId self, AddressBook addresses)
    {
        var endPoint = new IPEndPoint(IPAddress.Parse(experiment.Live.Listen), addresses.Membership(self).Port);
        using var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(endPoint);
            socket.Listen();
        }
        catch (SocketException failure)
        {
            throw new ListenException(endPoint, failure);
        }
    }

    /// <summary>A node of the process knows a leader.</summary>
    public void OnFollowing() => _following.TrySetResult();

    /// <summary>A node of the process has started or stopped.</summary>
    public void SetRunning(NodeId node, bool isRunning)
    {
        View.SetOwn(node, isRunning);
        _actor.Tell(MembershipActor.OwnNodesChanged);
    }

    /// <summary>Leaves the cluster, unless that ends too.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _running.ConfigureAwait(false);
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        await Due.ConfigureAwait(false);
        while (!_stop.IsCancellationRequested)
        {
            using var security = MembershipSecurity.Of(_credentials, [.. _addresses.All.Keys]);
            var system = ActorSystem.Create(ClusterConfiguration.SystemName, Setup(security));
            _actor = system.ActorOf(Props.Create<MembershipActor>(View), MembershipActor.Name);
            _started.TrySetResult();
            var stopping = Task.Delay(Timeout.Infinite, _stop.Token);
            if (await Task.WhenAny(system.WhenTerminated, stopping).ConfigureAwait(false) == stopping)
            {
                await system.Terminate().ConfigureAwait(false);
                return;
            }
            _log.Warn($"the cluster removed this member; it rejoins in {RejoinAfter.TotalSeconds:0} s. Its nodes keep running.");
            View.SetOthers([], []);
            await Task.WhenAny(Task.Delay(RejoinAfter, _stop.Token)).ConfigureAwait(false);
        }
    }

    private ActorSystemSetup Setup(MembershipSecurity? security)
    {
        // Akka's transport takes buffers from the heap 16 MB at a time, unless this variable says otherwise: 2^3 pages of 8 KB.
        Environment.SetEnvironmentVariable("io.netty.allocator.maxOrder", "3");
        BootstrapSetup bootstrap = BootstrapSetup.Create()
            .WithConfig(ClusterConfiguration.Of(_options, _nodes, _addresses, isSecure: security is not null));
        return security is null ? ActorSystemSetup.Create(bootstrap) : ActorSystemSetup.Create(bootstrap, security.Setup);
    }
}
