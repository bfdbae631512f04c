using Aurigraph.Experiment;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Scenarios;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Rollout.Tests.Hosts;

public sealed class HostFilesTests
{
    private readonly SampleRollout _rollout = SampleRollout.Read(TwoHosts.Text);

    [Fact]
    public void A_host_gets_its_own_containers_with_disjoint_pinned_cores()
    {
        YamlNode a = _rollout.Yaml("hosts/a/docker-compose.yml").At("services");
        YamlNode b = _rollout.Yaml("hosts/b/docker-compose.yml").At("services");

        Assert.Equal(["validator-container-1", "validator-container-2", "business-container-1"], a.Keys());
        Assert.Equal(["validator-container-3", "prometheus", "grafana", "haproxy"], b.Keys());
        Assert.Equal("0-1", a.Text("validator-container-1", "cpuset"));
        Assert.Equal("2-3", a.Text("validator-container-2", "cpuset"));
        Assert.Equal("0", b.Text("validator-container-3", "cpuset"));
        Assert.DoesNotContain("cpuset", a.At("business-container-1").Keys());
        Assert.Equal("1.5", a.Text("business-container-1", "deploy", "resources", "limits", "cpus"));
    }

    [Fact]
    public void A_unit_has_the_nodes_limits_and_variables_of_its_container()
    {
        string[] quota = Lines("hosts/a/systemd/aurigraph-two-business-container-1.service");

        Assert.All((string[])["CPUQuota=150%", "CPUQuotaPeriodSec=100000us", "MemoryMax=2000000000", "MemorySwapMax=0", "DynamicUser=yes",
            "Environment=DOTNET_GCGen0MaxBudget=4000000",
            .. NodeVariables.All.Where(v => v.Key != "DOTNET_GCGen0MaxBudget").Select(v => $"Environment={v.Key}={v.Value}")],
            line => Assert.Contains(line, quota));
        Assert.Contains(quota, l => l.EndsWith(" --id business-1 --id business-2", StringComparison.Ordinal));
        Assert.DoesNotContain(quota, l => l.StartsWith("AllowedCPUs", StringComparison.Ordinal));
        Assert.Contains("AllowedCPUs=2-3", Lines("hosts/a/systemd/aurigraph-two-validator-container-2.service"));
    }

    [Theory]
    [InlineData("a", "127.0.0.2")]
    [InlineData("b", "127.0.0.1")]
    public void The_scenario_of_a_host_has_the_real_addresses_of_all_nodes(string host, string listen)
    {
        LiveSettings live = ScenarioReader.ReadText(_rollout.Files[$"hosts/{host}/scenario.yaml"], "scenario.yaml").Experiment!.Live;

        Assert.Equal(listen, live.Listen);
        Assert.Equal(["127.0.0.2:7600", "127.0.0.2:7603", "localhost:7606", "127.0.0.2:7609", "127.0.0.2:7612"],
            live.Addresses.Values.OrderBy(a => a.Port).Select(a => $"{a.Host}:{a.Port}"));
    }

    [Fact]
    public void Monitoring_and_the_gateway_run_on_one_host_on_loopback_and_use_the_real_addresses()
    {
        string[] gateway = Lines("hosts/b/haproxy/haproxy.cfg");
        string[] binds = [.. gateway.Where(l => l.StartsWith("bind ", StringComparison.Ordinal))];

        Assert.DoesNotContain("hosts/a/haproxy/haproxy.cfg", _rollout.Files.Keys);
        Assert.NotEmpty(binds);
        Assert.All(binds, l => Assert.StartsWith("bind 127.0.0.1:", l, StringComparison.Ordinal));
        Assert.Contains(gateway, l => l.StartsWith("server business-1 127.0.0.2:7611", StringComparison.Ordinal));
        Assert.Contains("- targets: [\"localhost:7608\"]", Lines("hosts/b/prometheus/prometheus.yml"));
        Assert.Contains("url: http://127.0.0.1:7503", Lines("hosts/b/grafana/provisioning/datasources/prometheus.yml"));
        YamlNode services = _rollout.Yaml("hosts/b/docker-compose.yml").At("services");
        Assert.Contains("--web.listen-address=127.0.0.1:7503", services.List("prometheus", "command"));
        Assert.Equal("127.0.0.1", services.Text("grafana", "environment", "GF_SERVER_HTTP_ADDR"));
    }

    [Fact]
    public void Addresses_do_not_change_the_combined_file_and_without_them_the_guide_names_the_key()
    {
        var without = SampleRollout.Read(
            TwoHosts.With(", address: 127.0.0.2", "").Replace(", address: localhost", "", StringComparison.Ordinal));

        Assert.Equal(without.Files["docker-compose.yml"], _rollout.Files["docker-compose.yml"]);
        Assert.DoesNotContain(without.Files.Keys, f => f.StartsWith("hosts/", StringComparison.Ordinal));
        Assert.Contains("`deployment.hosts[].address`", without.Files["README.md"], StringComparison.Ordinal);
        Assert.Contains("--target business-1=127.0.0.2:7610,business-2=127.0.0.2:7613\n", _rollout.Files["README.md"],
            StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("''")]
    [InlineData("0.0.0.0")]
    [InlineData("224.0.0.1")]
    [InlineData("'10.4'")]
    [InlineData("010.0.0.4")]
    [InlineData("10.0.0.256")]
    [InlineData("'10.0.0.4:7600'")]
    [InlineData("'::1'")]
    [InlineData("a..b")]
    [InlineData("'-a'")]
    [InlineData("'a $b'")]
    public void An_address_must_name_one_machine(string address) => Refused(TwoHosts.With("127.0.0.2", address), "such as `10.0.0.4`");

    [Theory]
    [InlineData(", address: localhost", "", "`b` has no `address`, but `a` has one; give every host an address, or none")]
    [InlineData("127.0.0.2", "LocalHost", "`a` has the address `localhost` too; give each host its own")]
    [InlineData("127.0.0.2", "node-1.example.org", "only one of them is a loopback address")]
    public void Addresses_that_do_not_fit_together_are_errors(string old, string changed, string message) =>
        Refused(TwoHosts.With(old, changed), message);

    [Theory]
    [InlineData("count: 2,", "count: 5,", "The containers of `a` pin 10 cores, but it has only 8.")]
    [InlineData("1GB, host: b", "1GB", "validator-container-3 has no host")]
    public void Containers_that_cannot_be_placed_are_refused(string old, string changed, string message) => Assert.Contains(
        message, Assert.Throws<RolloutException>(() => SampleRollout.Read(TwoHosts.With(old, changed))).Message, StringComparison.Ordinal);

    [Requires("docker-compose")]
    public async Task Compose_accepts_every_file()
    {
        foreach (string scenario in (string[])[TwoHosts.Text, WithServers.Text, SmallOrder.Text])
        {
            using var written = new WrittenRollout(scenario);
            foreach (string file in written.Find("docker-compose.yml"))
                Assert.Empty(await written.PassesAsync("docker-compose", "-f", file, "config", "--quiet"));
        }
    }

    [Requires("systemd-analyze")]
    public async Task Systemd_accepts_every_unit_without_a_warning()
    {
        foreach (string scenario in (string[])[TwoHosts.Text, WithServers.Text, SmallOrder.Text])
        {
            using var written = new WrittenRollout(scenario);

            // Settings that systemd cannot read are only warnings. It also reports on units of this machine.
            Assert.DoesNotContain("aurigraph-", await written.PassesAsync("systemd-analyze", ["verify", .. written.Find("*.service")]),
                StringComparison.Ordinal);
        }
    }

    [Requires("haproxy")]
    public async Task Haproxy_accepts_the_configuration_with_real_addresses()
    {
        using WrittenRollout plain = new(TwoHosts.Text), withGrpc = new(WithServers.Text);

        await plain.PassesAsync("haproxy", "-c", "-f", "hosts/b/haproxy/haproxy.cfg");
        await withGrpc.PassesAsync("haproxy", "-c", "-f", "hosts/a/haproxy/haproxy.cfg");
    }

    [Fact]
    public void The_gateway_of_a_host_resolves_names_through_the_C_library_alone()
    {
        string gateway = _rollout.Files["hosts/b/haproxy/haproxy.cfg"];

        Assert.DoesNotContain("resolvers", gateway, StringComparison.Ordinal);
        Assert.Contains("init-addr libc", gateway, StringComparison.Ordinal);
    }

    [Fact]
    public void A_unit_unpacks_the_program_to_a_disk_and_not_to_its_memory() =>
        Assert.Contains("PrivateTmp=yes", Lines("hosts/a/systemd/aurigraph-two-business-container-1.service"));

    private string[] Lines(string path) => _rollout.Files[path].Split('\n', StringSplitOptions.TrimEntries);

    private static void Refused(string scenario, string message) =>
        Assert.Contains(message, string.Join('\n', ScenarioReader.ReadText(scenario, "two.yaml").Errors), StringComparison.Ordinal);
}
