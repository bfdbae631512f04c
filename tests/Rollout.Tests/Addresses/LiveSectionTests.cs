using Aurigraph.Experiment;
using Aurigraph.Rollout.Addresses;
using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Scenarios;

namespace Aurigraph.Rollout.Tests.Addresses;

public sealed class LiveSectionTests
{
    private static readonly LiveSettings Mine = new() { Cluster = "mine" };

    [Theory]
    [MemberData(nameof(SampleRollout.Deployments), MemberType = typeof(SampleRollout))]
    public void The_written_scenario_has_a_unique_address_for_every_node(string deployment)
    {
        var rollout = SampleRollout.Of(deployment);
        ScenarioReading reading = ScenarioReader.ReadText(rollout.Files["scenario.yaml"], "scenario.yaml");

        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        LiveSettings live = reading.Experiment.Live;
        IReadOnlyList<PlannedAddress> planned = AddressPlan.Of(rollout.Experiment.Deployment);
        Assert.Equal("0.0.0.0", live.Listen);
        Assert.Equal(rollout.Experiment.Deployment.AllNodes.Order(), live.Addresses.Keys.Order());
        Assert.All(planned, p => Assert.Equal(new NodeAddress(p.Container.Id, p.Port), live.Addresses[p.Node]));
        Assert.Equal(Enumerable.Range(0, planned.Count).Select(i => 7_600 + (i * 3)), planned.Select(p => p.Port));
    }

    [Fact]
    public void Only_the_addresses_differ_from_the_original_scenario()
    {
        var rollout = SampleRollout.Of("option-b");
        string again = LiveSection.Put(ScenarioReader.ReadText(rollout.Files["scenario.yaml"], "scenario.yaml").ResolvedYaml,
            LiveSettings.Default, AddressPlan.Of(rollout.Experiment.Deployment), LiveServices.None);

        Assert.Equal(rollout.Files["scenario.yaml"], again);
    }

    [Fact]
    public void Streams_keep_their_greatest_age() => Assert.Contains("\n  maxStreamAge: 10min\n",
        LiveSection.Put("name: x\nlive:\n  maxStreamAge: 10min\n", Mine, [], LiveServices.None), StringComparison.Ordinal);

    [Fact]
    public void Nodes_stay_held_at_their_protocol_version() => Assert.Contains("\n  protocolVersion: 3\n",
        LiveSection.Put("name: x\nlive:\n  protocolVersion: 3\n", Mine, [], LiveServices.None), StringComparison.Ordinal);

    [Fact]
    public void An_existing_section_is_replaced()
    {
        string text = LiveSection.Put("name: x\nlive:\n  basePort: 1\n  addresses:\n  - { node: validator-1, at: \"a:1\" }\nseed: 1\n",
            Mine, [], LiveServices.None);

        Assert.Equal(
            "name: x\nseed: 1\nlive:\n  cluster: mine\n  listen: \"0.0.0.0\"\n  basePort: 7600\n  secret: cluster.secret\n", text);
    }
}
