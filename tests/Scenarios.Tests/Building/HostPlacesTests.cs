using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Tests.Building;

/// <summary>The region and the folder of a host, and the volumes of its containers.</summary>
public sealed class HostPlacesTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: places
        deployment:
          hosts:
            - { id: a, cores: 4, memory: 8GB, region: north, zone: north-1, dataPath: /mnt/data }
            - { id: b, cores: 2, memory: 2GB }
          containers:
            - { role: validator, host: a, cores: 1, memory: 1GB }
            - { role: slim, host: a, cores: 1, memory: 1GB, volume: { size: 2TB, syncLatency: 8ms }, dataPath: /mnt/archive }
        workload: { submitTo: validator, stages: [ { rate: 100/s, for: rest } ] }
        """;

    [Fact]
    public void Containers_take_the_region_of_their_host_and_the_resolved_file_keeps_all_keys()
    {
        Deployment deployment = ScenarioReader.ReadText(Read().ResolvedYaml, "resolved.yaml").Experiment!.Deployment;

        Assert.All(deployment.Containers, container => Assert.Equal("north", container.Region));
        Assert.Equal(("/mnt/data", "/mnt/archive"), (deployment.Hosts[0].DataPath, deployment.Containers[1].DataPath));
        HostDisk volume = deployment.Containers[1].Volume!;
        Assert.Equal((2_000_000_000_000, 8.0), (volume.Size!.Value.Bytes, volume.SyncLatency!.Value.Milliseconds));
    }

    [Theory]
    [InlineData("containers[0].region=south", "state the region only for the host")]
    [InlineData("hosts[1]={ id: b, cores: 2, memory: 2GB, region: south, zone: north-1 }", "lies in several regions")]
    [InlineData("hosts[1].region=rest", "reserved for faults")]
    [InlineData("containers[1].disk.size=1TB", "both `disk` and `volume`")]
    [InlineData("containers[0].dataPath=/mnt/log", "it has none")]
    [InlineData("containers[1].dataPath=/mnt/data", "another disk of `a`")]
    [InlineData("containers[1].count=2", "one entry for each container")]
    [InlineData("hosts[0].dataPath=/etc/ledger", "belongs to the operating system")]
    [InlineData("hosts[0].dataPath=/var/lib", "belongs to the operating system")]
    [InlineData("hosts[0].dataPath=/", "an absolute folder")]
    [InlineData("hosts[0].dataPath=data", "an absolute folder")]
    [InlineData("hosts[0].dataPath=/mnt/../etc", "an absolute folder")]
    [InlineData("hosts[0].dataPath=/mnt/my data", "an absolute folder")]
    [InlineData("containers[1].dataPath=/mnt/$HOME", "an absolute folder")]
    public void A_contradiction_or_an_unsafe_folder_is_an_error(string change, string message) =>
        Assert.Contains(Read($"deployment.{change}").Errors, error => error.Message.Contains(message, StringComparison.Ordinal));

    private static ScenarioReading Read(params string[] changes) => ScenarioReader.ReadText(Scenario, "places.yaml", changes);
}
