using Aurigraph.Scenarios.Capsules;

namespace Aurigraph.Scenarios.Tests.Capsules;

public sealed class CapsuleTests
{
    private const string Scenario = """
        schema: aurigraph.sim/1
        name: broken
        deployment: { containers: [{ role: validator, count: 3, cores: 4, memory: 1GB }, { role: business, cores: 4, memory: 1GB }] }
        workload: { stages: [{ rate: 1K/s, for: rest }] }

        """;

    [Fact]
    public void A_capsule_reads_as_the_scenario_in_it()
    {
        string capsule = Capsule.Seal(Scenario, "liveness", "liveness: 3 transactions wait");

        ScenarioReading reading = ScenarioReader.ReadText(capsule, "capsule.yaml");

        Assert.Equal(ScenarioReader.ReadText(Scenario, "plain.yaml").ResolvedYaml, reading.ResolvedYaml);
        Assert.DoesNotContain("capsule", reading.OwnYaml, StringComparison.Ordinal);
    }

    [Fact]
    public void A_capsule_with_other_line_ends_is_intact()
    {
        string capsule = Capsule.Seal(Scenario, "liveness", "liveness").Replace("\n", "\r\n", StringComparison.Ordinal);

        Assert.Empty(ScenarioReader.ReadText(capsule, "capsule.yaml").Errors);
    }

    [Fact]
    public void A_capsule_that_was_changed_is_an_error_at_its_digest()
    {
        string capsule = Capsule.Seal(Scenario, "liveness", "liveness").Replace("1K/s", "2K/s", StringComparison.Ordinal);

        ScenarioError error = Assert.Single(ScenarioReader.ReadText(capsule, "capsule.yaml").Errors);

        Assert.Equal((3, "capsule.digest"), (error.Line, error.Path));
        Assert.Contains("remove the line `capsule`", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_capsule_of_another_version_is_read_with_a_warning()
    {
        string capsule = Capsule.Seal(Scenario, "liveness", "liveness").Replace("version: \"0.", "version: \"9.", StringComparison.Ordinal);

        Assert.Contains(ScenarioReader.ReadText(capsule, "capsule.yaml").Warnings, w => w.Code == "scenario.other-version");
    }
}
