namespace Aurigraph.Scenarios.Tests;

public sealed class OverrideTests
{
    private const string Hosted = "deployment={ hosts: [{ id: h, cores: 8, memory: 8GB, nic: 1Gbps, disk: { syncLatency: 1ms } }], "
        + "containers: [{ role: validator, count: 3, cores: 1, memory: 1GB, host: h }, { role: business, cores: 1, memory: 1GB, host: h }] }";

    private const string Linked = "deployment={ containers: [{ role: validator, cores: 1, memory: 1GB, region: a }, "
        + "{ role: business, cores: 1, memory: 1GB, region: b }] }";

    [Fact]
    public void A_star_sets_a_key_in_every_item_also_of_a_part_from_the_catalog()
    {
        ScenarioReading reading = ScenarioReader.Read("option-b", ["deployment.containers[*].storage.cache=20MB"]);

        Assert.All(reading.Experiment!.Deployment.Containers, c => Assert.Equal(20_000_000, c.StateCache.Bytes));
        Assert.DoesNotContain(reading.Warnings, w => w.Code == ScenarioWarning.NoEffect);
    }

    [Theory]
    [InlineData("faults[*].at=1s")]
    [InlineData("batching[*].maxDelay=1s")]
    public void A_star_without_items_is_an_error(string set) =>
        Assert.Contains("`[*]`", Assert.Single(ScenarioReader.Read("option-b", [set]).Errors).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("deployment.containers[*].storage.cache", "storage.cache=2GB")]
    [InlineData("deployment.containers[*].storage.writeBuffer", "storage={ writeBuffer: 1MB }")]
    [InlineData("deployment.containers[*].node.threads", "node.threads=8")]
    [InlineData("storage.state", "storage.state=memory", "deployment.containers[*].storage.cache=1MB")]
    [InlineData("batching.policy", "batching.policy=waiting", "batching.maxDelay=1ms")]
    [InlineData("`deployment` is set after it", "deployment.containers[0].cores=2", "deployment=baseline")]
    [InlineData("deployment.hosts[*].nic", Hosted, "network.nic=100Gbps")]
    [InlineData("deployment.hosts[*].disk.syncLatency", Hosted, "costs.diskSyncLatency=1us")]
    [InlineData("network.links[*].latency", Linked, "network.links=[{ from: a, to: b, latency: 1ms }]", "network.default.latency=2ms")]
    public void An_override_that_others_replace_gets_a_warning_that_names_them(string named, params string[] overrides) =>
        Assert.Contains(named, Assert.Single(Idle(overrides)), StringComparison.Ordinal);

    [Theory]
    [InlineData("drain=1s", "drain=2s")]
    [InlineData("runtime.base=50MB")]
    [InlineData("deployment.containers[0].storage={}", "storage.cache=20MB")]
    [InlineData("deployment.containers[*].cores=4", "deployment.containers[0].cores=2")]
    [InlineData(Hosted, "costs.diskBandwidth=1GB/s")]
    [InlineData(Linked, "network.links=[{ from: a, to: b, latency: 1ms }]", "network.default.loss=0.01")]
    public void An_override_that_applies_somewhere_or_is_corrected_gets_none(params string[] overrides) => Assert.Empty(Idle(overrides));

    private static IEnumerable<string> Idle(string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.Read("option-b", overrides);
        Assert.Empty(reading.Errors);
        return reading.Warnings.Where(w => w.Code == ScenarioWarning.NoEffect).Select(w => w.Text);
    }
}
