using System.Net;
using System.Net.Sockets;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Network;
using Aurigraph.Live.Time;

namespace Aurigraph.Testbed.Workers;

/// <summary>Creates the actor systems of a coordinator or a worker. A member that was removed can only rejoin with a new one.</summary>
internal sealed class MemberSystems : IDisposable
{
    /// <summary>The role of the coordinator, and the name of its actor.</summary>
    public const string Coordinator = "coordinator";

    private const string Name = "jobs";
    private const string Remedy = "Create it with `openssl rand -hex 32 > FILE`, and give the coordinator and all workers --secret FILE.";

    private readonly NetworkSecurity? _certificates;
    private readonly MembershipSecurity? _security;

    /// <summary>Reads the credentials.</summary>
    /// <param name="settings">Names their files.</param>
    /// <param name="used">The addresses that this member listens on or connects to.</param>
    /// <exception cref="ClusterException">The credentials cannot be used, or there are none and strangers could connect.</exception>
    public MemberSystems(ClusterSettings settings, params IPEndPoint[] used)
    {
        if (settings is { Secret: null, Certificates: null } && used.FirstOrDefault(u => !IPAddress.IsLoopback(u.Address)) is { } open)
            throw new ClusterException($"{open} is not on loopback, so the cluster needs certificates or a secret. {Remedy}");
        try
        {
            if (settings.Certificates is { } files)
            {
                _certificates = NetworkSecurity.Load(files.Certificate, files.PrivateKey, files.Authority);
                _certificates.RequireOwn(Units.NodeId.None, files.Certificate);
            }
            _security = _certificates is null
                ? MembershipSecurity.Of(ClusterSecret.Load(settings.Secret, Remedy)) : MembershipSecurity.Of(_certificates);
        }
        catch (Exception problem) when (problem is CertificateException or ClusterSecretException)
        {
            _certificates?.Dispose();
            throw new ClusterException(problem.Message, problem);
        }
    }

    /// <summary>The credentials; null if there are none.</summary>
    public MembershipSecurity? Security => _security;

    public bool IsSecure => _security is not null;

    /// <summary>Checks that an address is free. Akka would report a conflict only in its log.</summary>
    /// <exception cref="ClusterException">This process cannot listen there.</exception>
    public static void RequireFree(IPEndPoint listen)
    {
        using var socket = new Socket(listen.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.Bind(listen);
            socket.Listen();
        }
        catch (SocketException failure)
        {
            throw new ClusterException(
                $"Cannot listen on {listen}: {failure.Message}. Name an address of this machine and a free port with --listen.", failure);
        }
    }

    public Address AddressOf(IPEndPoint member) => new(IsSecure ? "akka.ssl.tcp" : "akka.tcp", Name, $"{member.Address}", member.Port);

    /// <summary>Starts a system that is no member yet.</summary>
    /// <exception cref="ClusterException">This process cannot listen there.</exception>
    public ActorSystem Create(IPEndPoint listen, string role)
    {
        RequireFree(listen);
        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(Configuration(listen, role)));
        return ActorSystem.Create(Name, _security is null ? setup : setup.And(_security.Setup));
    }

    public void Dispose()
    {
        _security?.Dispose();
        _certificates?.Dispose();
    }

    private Config Configuration(IPEndPoint listen, string role) => ConfigurationFactory.ParseString($$"""
        akka {
          loglevel = OFF
          stdout-loglevel = OFF
          loggers = []
          log-dead-letters = off
          coordinated-shutdown.run-by-clr-shutdown-hook = off
          # An orderly exit waits for gossip with members that may be dead. Members say goodbye themselves.
          coordinated-shutdown.run-by-actor-system-terminate = off
          actor.provider = cluster
          scheduler.implementation = "{{typeof(PreciseScheduler).AssemblyQualifiedName}}"
          remote.retry-gate-closed-for = 1s
          remote.flush-wait-on-shutdown = 500ms
          remote.dot-netty.tcp {
            hostname = "{{listen.Address}}"
            port = {{listen.Port}}
            enable-ssl = {{(IsSecure ? "on" : "off")}}
          }
          cluster {
            roles = [{{role}}]
            run-coordinated-shutdown-when-down = off
            # Workers keep all cores busy, and pause to collect garbage.
            failure-detector.acceptable-heartbeat-pause = 6s
            downing-provider-class = "Akka.Cluster.SBR.SplitBrainResolverProvider, Akka.Cluster"
            split-brain-resolver {
              # Only the coordinator counts, so its side survives however many workers are cut off.
              active-strategy = keep-majority
              keep-majority.role = {{Coordinator}}
              stable-after = 3s
              down-all-when-unstable = off
            }
          }
        }
        """);
}
