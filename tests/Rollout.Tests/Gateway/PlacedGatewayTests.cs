using Aurigraph.Rollout.Gateway;
using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Gateway;

public sealed class PlacedGatewayTests
{
    private readonly SampleRollout _rollout = SampleRollout.Read(SmallOrder.Text);

    [Fact]
    public void With_a_token_only_the_ports_for_clients_listen_on_the_address_of_the_host() => Assert.Equal(
        ["127.0.0.1:7501", "127.0.0.1:7502", "127.0.0.1:7500", "192.0.2.3:7500", "127.0.0.1:7505", "192.0.2.3:7505"],
        Settings(_rollout, "edge", "bind"));

    [Fact]
    public void Without_a_token_the_gateway_stays_on_loopback_and_the_user_is_told_how_to_open_it()
    {
        var rollout = SampleRollout.Read(SmallOrder.With("live: { token: token }", ""));

        Assert.All(Settings(rollout, "edge", "bind"), bind => Assert.StartsWith("127.0.0.1:", bind, StringComparison.Ordinal));
        Assert.EndsWith("close the network.", Assert.Single(GatewayAccess.Of(rollout.Experiment)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("grpc-batch", true)]
    [InlineData("grpc-batch, tls: true", false)]
    public void A_token_in_plain_text_gets_a_warning(string client, bool warns) => Assert.Equal(warns,
        RolloutWarnings.Of(SampleRollout.Read(SmallOrder.With("grpc-batch", client)).Experiment)
            .Any(warning => warning.Contains("in plain text", StringComparison.Ordinal)));

    [Fact]
    public void Each_gateway_has_its_own_quota_and_as_many_threads()
    {
        Assert.Equal(["3", "1"], [.. Settings(_rollout, "edge", "nbthread"), .. Settings(_rollout, "b", "nbthread")]);
        Assert.Contains("\nCPUQuota=250%\n",
            _rollout.Files["hosts/edge/systemd/aurigraph-order-haproxy.service"], StringComparison.Ordinal);
        Assert.Equal("0.5",
            _rollout.Yaml("hosts/b/docker-compose.yml").Text("services", "haproxy", "deploy", "resources", "limits", "cpus"));
        Assert.Equal(["business-container-1", "haproxy"], _rollout.Yaml("hosts/b/docker-compose.yml").At("services").Keys());
    }

    [Fact]
    public void Prometheus_reads_every_gateway_and_only_its_host_may_ask_the_other_one()
    {
        Assert.All((string[])["[\"127.0.0.1:7502\"]", "[\"192.0.2.2:7508\"]"],
            target => Assert.Contains(target, _rollout.Files["hosts/edge/prometheus/prometheus.yml"], StringComparison.Ordinal));
        Assert.Equal(["connection reject unless { src 192.0.2.3 }"], Settings(_rollout, "b", "tcp-request"));
    }

    [Theory]
    [InlineData("ordered, state: memory, checkpointInterval: 30s", "can safely send")]
    [InlineData("any", "can be paid twice")]
    public void The_guide_says_how_clients_find_the_gateways_and_whether_they_may_send_again(string nonces, string advice) => Assert.All(
        (string[])["http://192.0.2.2:7500 or http://192.0.2.3:7500", "one DNS name with a record for each", advice],
        part => Assert.Contains(
            part, SampleRollout.Read(SmallOrder.Text + $"storage: {{ nonces: {nonces} }}").Files["README.md"], StringComparison.Ordinal));

    [Requires("haproxy")]
    public async Task Haproxy_accepts_the_configuration_of_every_gateway()
    {
        string onOneMachine = SmallOrder.With("192.0.2.2", "localhost").Replace("192.0.2.", "127.0.2.", StringComparison.Ordinal);
        foreach (string scenario in (string[])[SmallOrder.Text, onOneMachine])
        {
            using var written = new WrittenRollout(scenario);
            await written.PassesAsync("haproxy", "-c", "-f", "hosts/b/haproxy/haproxy.cfg");
            await written.PassesAsync("haproxy", "-c", "-f", "hosts/edge/haproxy/haproxy.cfg");
        }
    }

    private static IEnumerable<string> Settings(SampleRollout rollout, string host, string name) =>
        rollout.Files[$"hosts/{host}/haproxy/haproxy.cfg"].Split('\n').Select(line => line.Trim().Split(' ', 2))
            .Where(words => words[0] == name).Select(words => words[1]);
}
