using Aurigraph.PlantedFaults.Tests.Compiling;
using Aurigraph.PlantedFaults.Tests.Mutants;
using Aurigraph.PlantedFaults.Tests.Trials;
using Xunit.Abstractions;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>The safety checkers find every fault planted in the consensus core.</summary>
[Trait("Category", "slow")]
public sealed class CoreFaultTests(ITestOutputHelper output)
{
    private const ulong Seeds = 1000;

    private static readonly MutantCompiler Compiler = new("engine/Protocol/Consensus");

    public static TheoryData<string> FaultsOfDiskGenerations => [.. CoreMutants.OfDiskGenerations.Select(m => m.Name)];

    public static TheoryData<string> Faults => [.. CoreMutants.All.Select(m => m.Name)];

    [Theory]
    [MemberData(nameof(Faults))]
    public void The_checkers_find_that(string error) =>
        FaultHunt.AssertFound(Compiler, CoreMutants.All.Single(m => m.Name == error), typeof(CoreTrial), Seeds, output);

    [Theory]
    [MemberData(nameof(FaultsOfDiskGenerations))]
    public void With_lost_disks_the_checkers_find_that(string error) =>
        FaultHunt.AssertFound(Compiler, CoreMutants.OfDiskGenerations.Single(m => m.Name == error), typeof(CoreTrial), Seeds, output);

    [Fact]
    public void Without_a_fault_the_same_trials_find_nothing() =>
        Assert.Null(FaultHunt.Find(Compiler, new Mutant("nothing", "engine/Protocol/Consensus"), typeof(CoreTrial), Seeds));
}
