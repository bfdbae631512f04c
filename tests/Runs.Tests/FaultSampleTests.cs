using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;

namespace Aurigraph.Runs.Tests;

/// <summary>Runs the samples of faults. Each states in its thresholds what the fault does.</summary>
[Trait("Category", "slow")]
public class FaultSampleTests
{
    private const string WithoutSyncs = "power-failure.yaml";

    private static readonly string[] Names =
        [.. Directory.EnumerateFiles(Path.Combine(RepositoryFolder.Root, "samples", "faults"), "*.yaml")
            .Select(f => Path.GetFileName(f)).Order(StringComparer.Ordinal)];

    public static TheoryData<string> Samples { get; } = [.. Names];

    [Theory]
    [MemberData(nameof(Samples))]
    public void A_fault_has_the_consequence_that_its_sample_states(string name)
    {
        LoadedScenario scenario = Load(name);

        RunResult result = Simulator.Run(scenario, null, null, CancellationToken.None).Result;

        Assert.NotEmpty(result.Thresholds);
        Assert.All(result.Thresholds, t => Assert.True(t.Passed, $"{t.Expression}: {t.Actual}"));
        Assert.Equal(name == WithoutSyncs, result.Safety.Violations.Count > 0);
    }

    [Fact]
    public void Every_kind_of_fault_has_a_sample()
    {
        IEnumerable<Type> shown = Names.SelectMany(name => Load(name).Experiment.Faults).Select(f => f.GetType()).Distinct();

        // A node restarts by itself in the samples of crashes.
        Assert.Equal([typeof(RestartFault)], FaultKinds.All.Select(read => read.Method.ReturnType).Except(shown));
    }

    private static LoadedScenario Load(string name) => RepositoryScenario.Load(Path.Combine("samples", "faults", name));
}
