namespace Aurigraph.Sim.Testing.Tests;

public sealed class ScenarioAttributeTests
{
    internal const string Files = "../../../samples/testing/files";

    [Fact]
    public void Each_file_and_seed_is_a_case() => Assert.Equal(
        ["failover.yaml drain=1s seed=7", "failover.yaml drain=1s seed=8", "steady.yaml drain=1s seed=7", "steady.yaml drain=1s seed=8"],
        new ScenarioAttribute($"{Files}/**/*.yaml") { Seeds = [7, 8], Set = ["drain=1s"] }.GetData(null!)
            .Select(row => Path.GetFileName(row[0].ToString())));

    [Theory]
    [Scenario($"{Files}/steady.yaml", Seeds = [7], Set = ["name=other"])]
    public void The_seed_and_the_overrides_reach_the_run(Scenario scenario)
    {
        ScenarioRun run = scenario.Run();

        Assert.Equal((7UL, "other"), (run.Result.Seed, run.Result.Scenario));
    }

    [Fact]
    public void A_pattern_without_files_is_an_error() =>
        Assert.Contains("`none/*.yaml`",
            Assert.Throws<FileNotFoundException>(() => new ScenarioAttribute("none/*.yaml").GetData(null!)).Message);
}
