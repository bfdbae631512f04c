using Aurigraph.PlantedFaults.Tests.Mutants;
using Aurigraph.PlantedFaults.Tests.Trials;
using Xunit.Abstractions;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>The command <c>fuzz</c> finds faults that the other trials do not reach.</summary>
[Trait("Category", "slow")]
public sealed class FuzzFaultTests(ITestOutputHelper output)
{
    private const ulong Seeds = 500;

    /// <summary>How many seeds to try for each fault of the other trials; 0 unless that was asked for.</summary>
    private static readonly ulong SeedsOfLongRun = ulong.Parse(Environment.GetEnvironmentVariable("AURIGRAPH_FUZZ_FAULTS") ?? "0");

    public static string? Obstacle =>
        SeedsOfLongRun > 0 ? null : "This takes ten minutes. Set AURIGRAPH_FUZZ_FAULTS=500 to try so many seeds for each fault.";

    public static TheoryData<string> Faults => [.. FuzzMutants.All.Select(m => m.Name)];

    public static TheoryData<string> FaultsOfOtherTrials => [.. NodeMutants.All.Concat(RepeatMutants.All).Select(m => m.Name)];

    [Theory]
    [MemberData(nameof(Faults))]
    public void The_fuzzer_finds_that(string error)
    {
        Mutant mutant = FuzzMutants.All.Single(m => m.Name == error);
        Row? row = FindingTable.Row(mutant);

        Finding? found = FaultHunt.Fuzz(mutant, Seeds, FindingTable.IsApproving ? null : row);

        Assert.True(found is not null, $"\"{error}\" was not found within {Seeds} seeds.");
        output.WriteLine($"{error}: seed {found.Seed}: {found.Text}");
        if (FindingTable.IsApproving)
            FindingTable.Approve(mutant, _ => new Row(found.Property, null, Row.FuzzResult(found, Seeds)));
        else
            Assert.Equal(row?.Property, found.Property);
    }

    /// <summary>Otherwise these seeds would prove nothing.</summary>
    [Fact]
    public void Without_a_fault_the_same_seeds_find_nothing() =>
        Assert.All(FuzzMutants.All.Select(m => FindingTable.Row(m)!.FuzzSeed!.Value).Distinct(), seed => Assert.Null(FuzzTrial.Run(seed)));

    /// <summary>Checks, or records, the last column of the table.</summary>
    [RequiresTheory(typeof(FuzzFaultTests))]
    [MemberData(nameof(FaultsOfOtherTrials))]
    public void The_table_has_what_the_fuzzer_finds_of(string error)
    {
        Mutant mutant = FaultHunt.All.Single(m => m.Name == error);

        Finding? found = FaultHunt.Fuzz(mutant, SeedsOfLongRun, known: null);

        string result = Row.FuzzResult(found, SeedsOfLongRun);
        output.WriteLine($"{error}: {result}: {found?.Text}");
        if (FindingTable.IsApproving)
            FindingTable.Approve(mutant, row => row! with { Fuzz = result });
        else
            Assert.Equal(FindingTable.Row(mutant)!.Fuzz, result);
    }
}
