using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests;

public sealed class StoredScenarioTests
{
    private const string Small = """
        schema: aurigraph.sim/1
        name: small
        deployment: { containers: [ { role: validator, cores: 1, memory: 1GB }, { role: business, cores: 1, memory: 1GB } ] }
        workload: { stages: [ { rate: 1K/s, for: rest } ] }

        """;

    [Fact]
    public void A_former_name_still_sets_the_key_and_causes_a_warning()
    {
        ScenarioReading read = ScenarioReader.ReadText(Small + "consensus: { diskPatience: 3s }", "a.yaml");
        Assert.Equal(Duration.FromSeconds(3), read.Experiment!.Consensus.DiskStallTimeout);
        ScenarioWarning warning = Assert.Single(read.Warnings, w => w.Code == "scenario.renamed-key");
        Assert.Equal("`consensus.diskPatience` is now called `diskStallTimeout`.", warning.Text);
        Assert.Contains("diskStallTimeout: 3s", read.ResolvedYaml, StringComparison.Ordinal);
    }

    [Fact]
    public void An_override_replaces_a_key_that_the_file_has_under_its_former_name()
    {
        ScenarioReading read =
            ScenarioReader.ReadText(Small + "consensus: { diskPatience: 3s }", "a.yaml", ["consensus.diskStallTimeout=4s"]);
        Assert.Equal(Duration.FromSeconds(4), read.Experiment!.Consensus.DiskStallTimeout);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(7)]
    public void A_protocol_version_that_is_no_longer_spoken_is_read_as_the_oldest_with_a_warning(int version)
    {
        ScenarioReading read = ScenarioReader.ReadText(Small + $"live: {{ protocolVersion: {version} }}", "a.yaml");
        Assert.Equal(PeerVersions.Oldest, read.Experiment!.Live.NewestVersion);
        Assert.Single(read.Warnings, w => w.Code == "scenario.old-protocol");
    }

    [Fact]
    public void Both_names_at_once_are_a_duplicate()
    {
        ScenarioReading read = ScenarioReader.ReadText(
            Small + "consensus:\n  keptEntries: 5\n  retainedEntries: 6\n", "a.yaml");
        Assert.Equal(["a.yaml:7:3: consensus.retainedEntries: duplicate key; the first is in line 6"], read.Errors.Select(e => $"{e}"));
    }
}
