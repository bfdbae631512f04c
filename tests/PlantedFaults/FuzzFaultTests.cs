using Aurigraph.Fuzzing;
using Aurigraph.PlantedFaults.Tests.Compiling;
using Aurigraph.PlantedFaults.Tests.Mutants;
using Aurigraph.PlantedFaults.Tests.Trials;
using Xunit.Abstractions;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>The command <c>fuzz</c> finds faults that the other trials do not reach.</summary>
[Trait("Category", "slow")]
public sealed class FuzzFaultTests(ITestOutputHelper output)
{
    private const int Seeds = 500;

    /// <summary>How many seeds to try for each fault; 0 unless that was asked for.</summary>
    private static readonly int SeedsOfLongRun = int.Parse(Environment.GetEnvironmentVariable("AURIGRAPH_FUZZ_FAULTS") ?? "0");

    public static string? Obstacle =>
        SeedsOfLongRun > 0 ? null : "This takes ten minutes. Set AURIGRAPH_FUZZ_FAULTS=500 to try so many seeds for each fault.";

    public static TheoryData<string> Faults => [.. FuzzMutants.All.Select(m => m.Name)];

    public static TheoryData<string> FaultsOfAllNodes =>
        [.. NodeMutants.All.Concat(RepeatMutants.All).Concat(FuzzMutants.All).Select(m => m.Name)];

    /// <summary>A change of the node may move its timing, so that a saved scenario misses the fault. Seeds must then find it.</summary>
    [Theory]
    [MemberData(nameof(Faults))]
    public void The_fuzzer_finds_that(string error)
    {
        Mutant mutant = FuzzMutants.All.Single(m => m.Name == error);
        Func<string, string?> planted = FaultHunt.Planted(mutant);
        string? property = FindingTable.Row(mutant)?.Property;
        if (SavedScenarios.Of(mutant) is { } saved && Finding.With(0, _ => planted(saved)) is { } again && again.Property == property)
            return;

        Finding? found = FaultHunt.Fuzz(planted, Seeds).FirstOrDefault(one => Approval.IsRequested || one.Property == property);

        Assert.True(found is not null, $"\"{error}\" was not found by {property} within {Seeds} seeds.");
        output.WriteLine($"{error}: seed {found.Seed}: {found.Text}");
        if (!Approval.IsRequested)
            return;
        SavedScenarios.Save(mutant, RandomScenario.Read(found.Seed).OwnYaml);
        FindingTable.Approve(mutant, _ => new Row(found.Property, null, "yes"));
    }

    [Fact]
    public void The_fuzzer_finds_that_a_truncated_call_counts_as_a_failure_of_the_machine()
    {
        const string Project = "engine/Foundation/Applications";
        var mutant = new Mutant("any IOException stops the node", Project,
            new Edit("MachineFailures.cs", "_ => thrown.InnerException", "_ => thrown is IOException || thrown.InnerException"));

        Finding? found = FaultHunt.Find(new MutantCompiler(Project), mutant, typeof(ApplicationTrial), Seeds);

        Assert.Contains("throws EndOfStreamException", found?.Text, StringComparison.Ordinal);
        Assert.Null(ApplicationTrial.Run(found!.Seed));
        output.WriteLine($"{mutant}: seed {found.Seed}: {found.Text}");
    }

    /// <summary>Otherwise these scenarios would prove nothing.</summary>
    [Fact]
    public void Without_a_fault_the_saved_scenarios_find_nothing() =>
        Assert.All(FuzzMutants.All.Select(SavedScenarios.Of).Distinct(), scenario => Assert.Null(FuzzTrial.Run(scenario!)));

    /// <summary>Checks, or records, the last column of the table.</summary>
    [RequiresTheory(typeof(FuzzFaultTests))]
    [MemberData(nameof(FaultsOfAllNodes))]
    public void The_table_has_what_the_fuzzer_finds_of(string error)
    {
        Mutant mutant = FaultHunt.All.Single(m => m.Name == error);

        Finding? found = FaultHunt.Fuzz(FaultHunt.Planted(mutant), SeedsOfLongRun).FirstOrDefault();

        output.WriteLine($"{error}: seed {found?.Seed}: {found?.Text}");
        string result = found is null ? "no" : "yes";
        if (Approval.IsRequested)
            FindingTable.Approve(mutant, row => row! with { Fuzz = result });
        else
            Assert.Equal(FindingTable.Row(mutant)!.Fuzz, result);
    }
}
