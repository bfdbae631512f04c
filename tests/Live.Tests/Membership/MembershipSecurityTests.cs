using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Cluster;
using Aurigraph.Experiment;
using Aurigraph.Live.Membership;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tests.Network;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Membership;

public sealed class MembershipSecurityTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("membership");
    private readonly string _secret;

    public MembershipSecurityTests()
    {
        _secret = Path.Combine(_folder.FullName, "secret");
        ClusterSecret.Create(_secret);
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Members_with_the_secret_of_the_cluster_join_and_strangers_cannot_say_a_word()
    {
        using var credentials = NodeCredentials.Load(new LiveSettings { Secret = _secret }, NodeId.Validator(1));
        using MembershipSecurity first = MembershipSecurity.Of(credentials, [])!;
        using MembershipSecurity second = MembershipSecurity.Of(credentials, [])!;
        using ActorSystem member = Start(first);
        using ActorSystem joining = Start(second);
        using var expiry = new CancellationTokenSource(Wait.Deadline);
        Address address = Cluster.Get(member).SelfAddress;
        await Cluster.Get(member).JoinAsync(address, expiry.Token);
        await Cluster.Get(joining).JoinAsync(address, expiry.Token);

        Assert.True(await IsRefusedAsync(address.Port!.Value, null));
        string other = Path.Combine(_folder.FullName, "other");
        ClusterSecret.Create(other);
        using X509Certificate2 stranger = ClusterSecret.Load(other).CreateCertificate();
        Assert.True(await IsRefusedAsync(address.Port!.Value, stranger));
        Assert.Equal(2, Cluster.Get(member).State.Members.Count);
    }

    [Fact]
    public void Without_proofs_the_port_is_plain()
    {
        using var credentials = NodeCredentials.Load(LiveSettings.Default, NodeId.Validator(1));
        Assert.Null(MembershipSecurity.Of(credentials, []));
    }

    private static ActorSystem Start(MembershipSecurity security) => ActorSystem.Create("members", ActorSystemSetup.Create(
        BootstrapSetup.Create().WithConfig(Stuck.AkkaSettings + """
            akka {
              loglevel = OFF
              stdout-loglevel = OFF
              actor.provider = cluster
              remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0, enable-ssl = on }
            }
            """), security.Setup));

    /// <summary>Connects with a certificate, or with none, and returns whether the port closes the connection.</summary>
    private static async Task<bool> IsRefusedAsync(int port, X509Certificate2? certificate)
    {
        using var expiry = new CancellationTokenSource(Wait.Deadline);
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, port, expiry.Token);
        await using var stream = new SslStream(client.GetStream());
        try
        {
            await stream.AuthenticateAsClientAsync(
                new SslClientAuthenticationOptions
                {
                    TargetHost = "node",
                    ClientCertificates = certificate is null ? null : [certificate],
                    RemoteCertificateValidationCallback = (_, shown, _, _) => shown is not null,
                },
                expiry.Token);
            return await stream.ReadAsync(new byte[1], expiry.Token) == 0;
        }
        catch (Exception refused) when (refused is IOException or AuthenticationException)
        {
            return true;
        }
    }
}
