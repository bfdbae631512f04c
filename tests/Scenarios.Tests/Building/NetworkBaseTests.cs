using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Building;

public sealed class NetworkBaseTests
{
    private const string Start = """
        schema: aurigraph.sim/1
        name: based
        deployment: { containers: [ { role: validator, count: 3, cores: 2, memory: 2GB, region: us-east } ] }
        workload: { submitTo: validator, stages: [ { rate: 100/s, for: rest } ] }

        """;

    [Fact]
    public void A_network_with_a_base_is_that_network_with_its_own_keys_changed()
    {
        ScenarioReading based = Read("network: { base: wan-3-regions, default: { bandwidth: 5Gbps }, window: 50MB }");
        ScenarioReading changed = Read("network: wan-3-regions", "network.default.bandwidth=5Gbps", "network.window=50MB");

        Assert.Empty(based.Errors);
        Assert.Equal(changed.ResolvedYaml, based.ResolvedYaml);
    }

    [Fact]
    public void An_override_reaches_the_keys_of_the_base()
    {
        ScenarioReading reading = Read("network: { base: wan-3-regions, window: 50MB }", "network.links[*].loss=0");

        Assert.Equal([0.0, 0, 0], reading.Experiment!.Network.Links.Select(link => link.Link.Loss));
        Assert.Equal(new ByteCount(50_000_000), reading.Experiment.Network.Window);
    }

    [Fact]
    public void An_unknown_base_is_named_with_the_networks_that_exist()
    {
        ScenarioError error = Assert.Single(Read("network: { base: lan-10 }").Errors);

        Assert.Equal("network.base", error.Path);
        Assert.Contains("lan-10g", error.Message, StringComparison.Ordinal);
    }

    private static ScenarioReading Read(string network, params string[] overrides) =>
        ScenarioReader.ReadText(Start + network, "based.yaml", overrides);
}
