using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Akka;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Remote.Transport.DotNetty;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Network;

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
    /// <param name="listen">Its address.</param>
    /// <param name="role">That of the cluster's workers.</param>
    /// <param name="isCoordinator">Whether it is that of the coordinator.</param>
    /// <param name="rejected">Receives the IP address of whoever shows other credentials. Called from any thread.</param>
    /// <param name="handshakeFailed">Called when the first TLS handshake that the system began has failed.</param>
    /// <exception cref="ClusterException">This process cannot listen there.</exception>
    public ActorSystem Create(
        IPEndPoint listen, MemberRole role, bool isCoordinator, Action<string> rejected, Action? handshakeFailed = null)
    {
        RequireFree(listen);
        Config configuration = MemberConfiguration.Of(listen, role, isCoordinator, IsSecure);
        var setup = ActorSystemSetup.Create(BootstrapSetup.Create().WithConfig(configuration));
        var system = ActorSystem.Create(Name, _security is null ? setup : setup.And(MutualTls(_security, rejected)));
        // Akka.Remote shuts the system down when such a handshake fails, even if a cut was the cause. A failed first phase prevents that.
        CoordinatedShutdown.Get(system).AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "stay", () =>
        {
            handshakeFailed?.Invoke();
            return Task.FromException<Done>(new InvalidOperationException("Only its owner ends the actor system of a member."));
        });
        return system;
    }

    /// <summary>Shows this member's certificate to one whose credentials it has rejected, so that the other can report the mismatch too.
    /// In TLS the server goes first, and a client that rejects it never shows its own certificate.</summary>
    /// <param name="member">The address of the other member.</param>
    /// <param name="patience">How long this may take.</param>
    [SuppressMessage("Security", "CA5359", Justification = "The connection ends with the handshake, and carries no data.")]
    public async Task ShowCertificateAsync(IPEndPoint member, TimeSpan patience)
    {
        using var timeout = new CancellationTokenSource(patience);
        using var client = new TcpClient(member.AddressFamily);
        var options = new SslClientAuthenticationOptions
        {
            LocalCertificateSelectionCallback = (_, _, _, _, _) => _security?.Own,
            RemoteCertificateValidationCallback = (_, _, _, _) => true,
        };
        try
        {
            await client.ConnectAsync(member, timeout.Token).ConfigureAwait(false);
            using var stream = new SslStream(client.GetStream());
            await stream.AuthenticateAsClientAsync(options, timeout.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is AuthenticationException or IOException or SocketException or OperationCanceledException)
        {
            // The other side is expected to refuse, and the caller reports the mismatch anyway.
        }
    }

    public void Dispose()
    {
        _security?.Dispose();
        _certificates?.Dispose();
    }

    private static DotNettySslSetup MutualTls(MembershipSecurity security, Action<string> rejected) =>
        new(security.Own, suppressValidation: false, requireMutualAuthentication: true, (shown, _, peer, _, _) =>
        {
            if (shown is not null && security.IsAccepted(shown))
                return true;
            rejected(IpAddressOf(peer));
            return false;
        });

    /// <summary>Akka names a server as <c>ssl.tcp://SYSTEM@IP:PORT</c>, and a client as <c>[::ffff:IP]:PORT</c>.</summary>
    private static string IpAddressOf(string peer) =>
        IPEndPoint.TryParse(peer.Split('@')[^1], out IPEndPoint? place) ? $"{place.Address.MapToIPv4()}" : peer;
}
