using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Tests.Chaos;

public sealed class ChaosTests
{
    private const string Network = """
        schema: aurigraph.sim/1
        name: chaos
        warmup: 1s
        duration: 60s
        deployment:
          containers:
            - { role: validator, count: 5, cores: 4, memory: 1GB }
            - { role: business, cores: 4, memory: 1GB }
        workload: { stages: [ { rate: 1K/s, for: rest } ] }
        chaos: { every: 500ms }

        """;

    [Fact]
    public void The_seed_decides_which_faults_are_drawn()
    {
        Assert.Equal(Drawn("seed=1"), Drawn("seed=1"));
        Assert.NotEqual(Drawn("seed=1"), Drawn("seed=2"));
    }

    [Fact]
    public void Faults_start_after_the_warm_up_and_end_with_the_load()
    {
        Assert.All(Faults(), f => Assert.True(f.At >= Duration.FromSeconds(1), f.ToString()));
        Assert.All(Faults().Where(f => f.Length is not null && f is not CrashFault { Crashes: > 1 }),
            f => Assert.True(f.At + f.Length!.Value <= Duration.FromSeconds(61), f.ToString()));
    }

    [Fact]
    public void Only_the_listed_kinds_are_drawn() =>
        Assert.All(Faults("chaos.kinds=[pause, isolate]"), f => Assert.True(f is PauseFault or IsolateFault, f.ToString()));

    [Fact]
    public void The_resolved_scenario_lists_the_drawn_faults_and_gives_the_same_experiment()
    {
        ScenarioReading reading = ScenarioReader.ReadText(Network, "chaos.yaml");

        Assert.DoesNotContain("chaos:", reading.ResolvedYaml, StringComparison.Ordinal);
        ScenarioReading again = ScenarioReader.ReadText(reading.ResolvedYaml, "again.yaml");
        Assert.Equal(reading.Experiment!.Faults.Count, again.Experiment!.Faults.Count);
        Assert.Equal(reading.ResolvedYaml, again.ResolvedYaml);
    }

    [Fact]
    public void Validators_that_memory_pressure_may_kill_count_as_down_for_the_rest_of_the_run()
    {
        IEnumerable<string> Paused(string size) => Faults("chaos.kinds=[pause]",
            $"faults=[{{ at: 1s, memory: validator-1, take: {size}, for: 1ms }}, {{ at: 1s, crash: validator-2 }}]")
            .OfType<PauseFault>().Select(f => f.Target).Intersect(["leader", "validator-3", "validator-4", "validator-5"]);

        Assert.Empty(Paused("100GB"));
        Assert.NotEmpty(Paused("1MB"));
    }

    [Fact]
    public void Written_faults_are_kept_and_use_up_the_budget()
    {
        string[] crashes = ["faults=[{ at: 1s, crash: validator-1 }, { at: 1s, crash: validator-2 }]", "chaos.kinds=[crash]"];

        IReadOnlyList<Fault> faults = Faults(crashes);

        Assert.Equal(["validator-1", "validator-2"], faults.Take(2).Cast<CrashFault>().Select(f => f.Target));
        Assert.All(faults.Skip(2).Cast<CrashFault>(), f => Assert.StartsWith("business", f.Target, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("chaos.every: 1us gives more than", "chaos.every=1us")]
    [InlineData("chaos.until: the faults start at", "chaos.until=90s")]
    [InlineData("chaos.from: the faults start at", "chaos.from=70s")]
    [InlineData("was found where one of", "chaos.kinds=[earthquake]")]
    [InlineData("2 voters survive the loss of 0", "deployment={ containers: [{ role: validator, count: 2, cores: 4, memory: 1GB }] }",
        "workload.submitTo=validator", "chaos.kinds=[pause]")]
    public void Chaos_that_cannot_be_drawn_is_an_error_with_a_remedy(string message, params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Network, "chaos.yaml", overrides);

        Assert.Contains(message, Assert.Single(reading.Errors).ToString(), StringComparison.Ordinal);
    }

    private static string Drawn(string seed)
    {
        string resolved = ScenarioReader.ReadText(Network, "chaos.yaml", [seed]).ResolvedYaml;
        return resolved[resolved.IndexOf("faults:", StringComparison.Ordinal)..];
    }

    private static IReadOnlyList<Fault> Faults(params string[] overrides)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Network, "chaos.yaml", overrides);
        Assert.True(reading.IsValid, string.Join('\n', reading.Errors));
        Assert.NotEmpty(reading.Experiment.Faults);
        return reading.Experiment.Faults;
    }
}
