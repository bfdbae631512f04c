using System.Security.Cryptography.X509Certificates;
using Aurigraph.Experiment;
using Aurigraph.Live.Crypto;
using Aurigraph.Live.Network;
using Aurigraph.Live.Transactions;
using Aurigraph.Rollout.Credentials;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Rollout.Tests.Credentials;

public sealed class RolloutCredentialsTests : IDisposable
{
    private const string Token = "a-token-with-$-and-\"quotes\"";

    private static readonly string[] Guards = ["token", "nodes.pem", "nodes.pem.key", "authority.pem"];

    private static readonly string Far = WithServers.With("127.0.0.", "192.0.2.");

    private readonly DirectoryInfo _scratch = Directory.CreateTempSubdirectory("aurigraph-rollout-");

    public void Dispose() => _scratch.Delete(recursive: true);

    [Fact]
    public void The_certificate_of_a_host_names_only_its_nodes_and_no_host_gets_the_key_of_the_authority()
    {
        SampleRollout rollout = Roll(WithServers.Text, generate: true);
        using var b = NetworkSecurity.Load(In("hosts/b/nodes.pem"), In("hosts/b/nodes.pem.key"), In("hosts/a/authority.pem"));
        using var certificate = X509Certificate2.CreateFromPem(rollout.Files["hosts/b/nodes.pem"]);

        b.RequireOwn(NodeId.Slim(2), "b");
        Assert.Throws<CertificateException>(() => b.RequireOwn(NodeId.Validator(1), "b"));
        Assert.All((string[])["127.0.0.3", "127.0.0.1", "localhost"], name => Assert.True(certificate.MatchesHostname(name), name));
        Assert.Equal(["authority.key"], Holding(rollout, rollout.Files["authority.key"].Split('\n')[2]));
        Assert.Equal([".env", "hosts/a/.env", "hosts/a/token", "hosts/b/.env", "hosts/b/token", "token"],
            Holding(rollout, rollout.Files["token"].Trim()));
        Assert.Equal(["hosts/b/.env", "hosts/b/nodes.pem.key"], Holding(rollout, rollout.Files["hosts/b/nodes.pem.key"].Split('\n')[2]));
    }

    [Fact]
    public void The_nodes_of_a_container_read_token_and_certificates_from_its_secrets()
    {
        SampleRollout rollout = Roll(TwoHosts.Text, generate: true);

        foreach (string folder in (string[])["", "hosts/a/"])
        {
            string file = folder + "docker-compose.yml";
            IReadOnlyList<string> command = rollout.Yaml(file).List("services", "business-container-1", "command");
            string[] settings = [.. command.Where(word => word.Contains('='))];
            LiveSettings live = ScenarioReader.Read(In(folder + "scenario.yaml"), settings).Experiment!.Live;

            Assert.Equal("/run/secrets/token", live.Token);
            Assert.Equal(new("/run/secrets/nodes.pem", "/run/secrets/nodes.pem.key", "/run/secrets/authority.pem"), live.Certificates);
            Assert.Equal(["cluster", .. Guards], rollout.Yaml(file).List("services", "business-container-1", "secrets"));
            string variable = rollout.Yaml(file).Text("secrets", "nodes.pem.key", "environment");
            Assert.Contains($"\n{variable}=\"-----BEGIN PRIVATE KEY-----\\n", rollout.Files[folder + ".env"], StringComparison.Ordinal);
        }
        Assert.Equal(Guards[1..], rollout.Yaml("docker-compose.yml").List("services", "haproxy", "secrets"));
        Assert.Contains($"install -m 600 cluster.secret {string.Join(' ', Guards)} ", rollout.Files["hosts/a/start.sh"],
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_later_rollout_keeps_all_credentials_whether_or_not_it_asks_for_them(bool generate) =>
        Assert.Equal(Roll(TwoHosts.Text, generate: true).Files, Roll(TwoHosts.Text, generate, days: 700).Files);

    [Theory]
    [InlineData("nodes: 3", 0, "hosts/a/nodes.pem nodes.pem")]
    [InlineData("nodes: 2", 740, "hosts/a/nodes.pem hosts/b/nodes.pem nodes.pem")]
    public void Only_a_certificate_whose_nodes_change_or_that_ends_soon_is_issued_again(string nodes, int days, string issued)
    {
        SampleRollout first = Roll(TwoHosts.Text, generate: true), second = Roll(TwoHosts.With("nodes: 2", nodes), days: days);

        Assert.Equal(issued.Split(' '), first.Files.Where(f => Guards.Contains(Path.GetFileName(f.Key), StringComparer.Ordinal))
            .Where(f => second.Files[f.Key] != f.Value).Select(f => f.Key).Order(StringComparer.Ordinal));
    }

    [Fact]
    public void The_key_of_the_authority_is_needed_only_to_issue()
    {
        string certificate = Roll(TwoHosts.Text, generate: true).Files["nodes.pem"];
        File.Delete(In("authority.key"));

        Assert.Equal(certificate, Roll(TwoHosts.Text).Files["nodes.pem"]);
        Refused(TwoHosts.With("nodes: 2", "nodes: 3"), "Put authority.key back");
    }

    [Theory]
    [InlineData("token", "does not hold a token")]
    [InlineData("authority.pem", "Cannot use the certificates")]
    [InlineData("hosts/a/nodes.pem.key", "Cannot use the certificates")]
    public void A_damaged_file_is_not_replaced(string file, string message)
    {
        Roll(TwoHosts.Text, generate: true);
        File.WriteAllText(In(file), "damaged");

        Refused(TwoHosts.Text, message);
    }

    [Fact]
    public void The_token_and_certificates_of_the_scenario_are_copied_and_not_replaced()
    {
        SampleRollout source = Roll(TwoHosts.Text, generate: true);
        File.WriteAllText(In("token"), Token + "\r\n");
        File.AppendAllText(In("authority.pem"), source.Files["authority.key"]);

        SampleRollout rollout = Roll(TwoHosts.Text + Stated(""), generate: true);

        Assert.Equal(Token + "\n", rollout.Files["hosts/a/own-token"]);
        Assert.Contains("TOKEN=\"a-token-with-\\$-and-\\\"quotes\\\"\"\n", rollout.Files[".env"], StringComparison.Ordinal);
        Assert.All(Guards[1..], file => Assert.Equal(source.Files[file], rollout.Files[$"hosts/b/own-{file}"]));
        Assert.Equal("own-token", ScenarioReader.Read(In("scenario.yaml"), []).Experiment!.Live.Token);
    }

    [Fact]
    public void What_nodes_would_refuse_is_refused_before()
    {
        Refused(TwoHosts.With("workload: {", "workload: { client: { protocol: http, tls: true },"), "Add --secure");
        Refused(TwoHosts.Text + Stated(""), "live.token: cannot read it");
        Roll(TwoHosts.Text, generate: true);
        Refused(TwoHosts.Text + Stated("hosts/a/"), "for validator-3");
    }

    [Fact]
    public void A_new_rollout_beyond_loopback_leaves_nothing_open_and_gives_the_secret_of_the_accounts_only_to_nodes()
    {
        SampleRollout rollout = Roll(Far);

        Assert.All((string[])["", "hosts/a/", "hosts/b/"], folder => Assert.Null(NetworkExposure.Of(Rolled(folder))));
        Assert.True(ClientTls.IsRequired(Rolled()));
        Assert.Contains("bind 192.0.2.2:7500 ssl crt nodes.pem", rollout.Files["hosts/a/haproxy/haproxy.cfg"], StringComparison.Ordinal);
        Assert.Equal([".env", "accounts.secret", "hosts/a/.env", "hosts/a/accounts.secret", "hosts/b/.env", "hosts/b/accounts.secret"],
            Holding(rollout, rollout.Files["accounts.secret"].Trim()));
        Assert.Equal([".env", "hosts/c/.env", "hosts/c/redis.pem.key", "redis.pem.key"],
            Holding(rollout, rollout.Files["redis.pem.key"].Split('\n')[2]));
    }

    [Fact]
    public void A_closed_rollout_stays_as_it_is_whether_it_is_repeated_from_its_source_or_from_its_own_scenario()
    {
        SampleRollout first = Roll(Far);

        foreach (string scenario in (string[])[Far, first.Files["scenario.yaml"]])
            Assert.All(Roll(scenario).Files, file => Assert.Equal(first.Files[file.Key], file.Value));
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void An_open_network_is_not_closed_unasked_and_keeps_its_keys_when_it_is(bool fromOwnScenario, bool losesFolder)
    {
        // As release 0.6.0 wrote it: no key says that it is open.
        string own = Roll(Far.Replace("live: {", "live: { access: open,", StringComparison.Ordinal)).Files["scenario.yaml"]
            .Replace("  access: open\n", "", StringComparison.Ordinal);
        File.WriteAllText(In("scenario.yaml"), own);
        if (losesFolder)
            Directory.Delete(In(""), recursive: true);

        Assert.Equal(own, Roll(fromOwnScenario || losesFolder ? own : Far).Files["scenario.yaml"]);
        Assert.NotNull(NetworkExposure.Of(Rolled("hosts/a/"))!.Refusal);
        foreach (ClientAccess access in (ClientAccess[])[ClientAccess.Closing, ClientAccess.Closed])
        {
            Roll(Far.Replace("live: {", $"live: {{ access: {access.ToString().ToLowerInvariant()},", StringComparison.Ordinal));
            Roll(Far);
            Assert.Equal((access, "token", null), (Rolled().Live.Access, Rolled().Live.Token, Rolled().Live.AccountSecret));
        }
    }

    [Fact]
    public void The_secret_of_the_accounts_is_neither_drawn_again_nor_replaced()
    {
        string other = Path.Combine(_scratch.FullName, "other.secret");
        File.WriteAllText(other, SampleRollout.Secret);
        Roll(Far);

        Refused(Far.Replace("live: {", $"live: {{ accountSecret: '{other}',", StringComparison.Ordinal), "cannot change its keys");
        File.Delete(In("accounts.secret"));
        Refused(Far, "Restore accounts.secret");
    }

    [Fact]
    public void A_closed_network_gets_another_token_only_on_request()
    {
        string first = Roll(Far).Files["token"];
        File.Delete(In("token"));

        Refused(Far, "token is missing. Restore it");
        Assert.NotEqual(first, Roll(Far, generate: true).Files["token"], StringComparer.Ordinal);
    }

    [Requires("openssl")]
    public async Task The_command_in_the_guide_prints_the_key_that_nodes_derive()
    {
        string command = Roll(Far).Files["README.md"].Split('`').Single(text => text.StartsWith("printf", StringComparison.Ordinal));
        ExperimentDefinition rolled = Rolled();
        using AccountKeys keys = AccountKeys.Of(rolled with { Live = rolled.Live with { AccountSecret = In("accounts.secret") } })!;

        using ISigningKey printed =
            keys.Scheme.SigningKey(Convert.FromHexString((await Tool.RunAsync("bash", In(""), "-c", command)).Said.Trim()));

        Assert.Equal(keys.PublicKeyOf(7).ToArray(), printed.PublicKey.ToArray());
    }

    private static IEnumerable<string> Holding(SampleRollout rollout, string text) =>
        rollout.Files.Where(f => f.Value.Contains(text, StringComparison.Ordinal)).Select(f => f.Key).Order(StringComparer.Ordinal);

    private string Stated(string folder) => $"live: {{ token: '{In("token")}', certificates: {{ certificate: '{In(folder + "nodes.pem")}', "
        + $"key: '{In(folder + "nodes.pem.key")}', authority: '{In("authority.pem")}' }} }}\n";

    private ExperimentDefinition Rolled(string folder = "") => ScenarioReader.Read(In(folder + "scenario.yaml"), []).Experiment!;

    private string In(string path) => Path.Combine(_scratch.FullName, "rollout", path);

    private void Refused(string scenario, string message) =>
        Assert.Contains(message, Assert.Throws<RolloutException>(() => Roll(scenario)).Message, StringComparison.Ordinal);

    private SampleRollout Roll(string scenario, bool generate = false, int days = 0)
    {
        ScenarioReading reading = ScenarioReader.ReadText(scenario, "sample.yaml");
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        var credentials = RolloutCredentials.Of(reading.Experiment, In(""), generate, TimeProvider.System.GetUtcNow().AddDays(days));
        IReadOnlyList<RolloutFile> files =
            RolloutFiles.Of(reading.Experiment, reading.ResolvedYaml, SampleRollout.Secret, SampleRollout.Passwords, credentials);
        RolloutFolder.Write(In(""), files);
        return new() { Experiment = reading.Experiment, Files = files.ToDictionary(f => f.Path, f => f.Content, StringComparer.Ordinal) };
    }
}
