using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Aurigraph.Live.Network;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Network;

public sealed class ClusterSecretTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("secrets");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Nodes_with_the_same_secret_connect()
    {
        ClusterSecret secret = NewSecret();
        await using var pair = new Pair(o => o with { Secret = secret });
        pair.Send(1);
        await Wait.UntilAsync(() => pair.InboxB.Count == 1, "the message arrived");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_node_without_the_secret_is_refused_and_told_what_to_do(bool hasAnother)
    {
        ClusterSecret other = hasAnother ? NewSecret() : ClusterSecret.None;
        await using var pair = new Pair(o => o with { Secret = other }, o => o with { Secret = NewSecret() });
        pair.Send(1);
        await Wait.UntilAsync(() => pair.Events.OfType<PeerRefused>().Any(), "it is logged");
        PeerRefused refused = pair.Events.OfType<PeerRefused>().First();
        Assert.Equal(RefusalKind.Secret, refused.Kind);
        Assert.Contains("give both the same `live.secret`", refused.Text, StringComparison.Ordinal);
        // The listener counts a refusal once the other side has closed, which may be after that side has logged it.
        await Wait.UntilAsync(() => pair.NetworkB.Counts.Refusals.ContainsKey(RefusalKind.Secret), "it is counted");
        Assert.Equal(0, pair.InboxB.Count);
    }

    [Fact]
    public async Task A_stranger_learns_neither_the_cluster_nor_the_scenario()
    {
        await using var pair = new Pair(o => o with { Secret = NewSecret(), ScenarioDigest = Enumerable.Repeat((byte)7, 32).ToArray() });
        using Socket socket = RawSocket.Connect(pair.NetworkB);
        GreetingAnswer answer = await RawSocket.GreetAsync(socket, RawSocket.Greeting(pair.OptionsA, Pair.B));
        Assert.Equal((RefusalKind.Secret, NodeId.None, "", ""), (answer.Outcome, answer.Node, answer.Cluster, answer.Text));
        Assert.Equal(new byte[32], answer.Digest.ToArray());
    }

    [Fact]
    public async Task A_proof_is_good_for_one_connection_and_one_side()
    {
        ClusterSecret secret = NewSecret();
        await using var pair = new Pair(o => o with { Secret = secret });
        Greeting greeting = RawSocket.Greeting(pair.OptionsA, Pair.B);
        byte[] seen = [];
        Assert.Equal(RefusalKind.None, await OutcomeAsync((g, c) => seen = secret.Prove(ProvingSide.Dialling, g, c)));
        Assert.Equal(RefusalKind.Secret, await OutcomeAsync((_, _) => seen));
        Assert.Equal(RefusalKind.Secret, await OutcomeAsync((g, c) => secret.Prove(ProvingSide.Listening, g, c)));

        async Task<RefusalKind> OutcomeAsync(Func<byte[], byte[], byte[]> proof)
        {
            using Socket socket = RawSocket.Connect(pair.NetworkB);
            return (await RawSocket.GreetAsync(socket, greeting, proof)).Outcome;
        }
    }

    [Fact]
    public async Task Invented_peers_are_refused_and_leave_nothing_behind()
    {
        await using var pair = new Pair();
        await pair.ConnectedAsync();
        int lanes = pair.NetworkB.Counts.Lanes.Count;
        for (int i = 0; i < 100; i++)
        {
            using Socket socket = RawSocket.Connect(pair.NetworkB);
            Greeting greeting = RawSocket.Greeting(pair.OptionsA, Pair.B) with { Sender = NodeId.Validator(100 + i) };
            Assert.Equal(RefusalKind.UnknownNode, (await RawSocket.GreetAsync(socket, greeting)).Outcome);
        }
        Assert.Equal(lanes, pair.NetworkB.Counts.Lanes.Count);
    }

    [Fact]
    public void A_new_secret_can_be_read_by_its_owner_only()
    {
        string path = Path.Combine(_folder.FullName, "new");
        ClusterSecret.Create(path);
        Assert.True(ClusterSecret.Load(path).IsSet);
        if (!OperatingSystem.IsWindows())
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
    }

    [Theory]
    [InlineData("")]
    [InlineData("password")]
    [InlineData("zz00000000000000000000000000000000000000000000000000000000000000")]
    public void A_file_without_a_secret_is_refused_with_a_remedy(string content)
    {
        string path = Path.Combine(_folder.FullName, "wrong");
        File.WriteAllText(path, content);
        Assert.Contains("openssl rand -hex 32", Assert.Throws<ClusterSecretException>(() => ClusterSecret.Load(path)).Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_certificate_proves_the_secret_that_it_was_made_with()
    {
        ClusterSecret secret = NewSecret();
        using X509Certificate2 certificate = secret.CreateCertificate();
        Assert.True(secret.IsProvenBy(certificate));
        Assert.False(NewSecret().IsProvenBy(certificate));
    }

    private ClusterSecret NewSecret()
    {
        string path = Path.Combine(_folder.FullName, Path.GetRandomFileName());
        ClusterSecret.Create(path);
        return ClusterSecret.Load(path);
    }
}
