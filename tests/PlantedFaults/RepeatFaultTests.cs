using Aurigraph.PlantedFaults.Tests.Compiling;
using Aurigraph.PlantedFaults.Tests.Mutants;
using Aurigraph.PlantedFaults.Tests.Trials;
using Xunit.Abstractions;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>The safety checkers find transactions that take effect twice.</summary>
[Trait("Category", "slow")]
public sealed class RepeatFaultTests(ITestOutputHelper output)
{
    private const ulong Seeds = 40;

    private static readonly MutantCompiler Compiler = new("engine/Protocol/Node");

    public static TheoryData<string> Faults => [.. RepeatMutants.All.Select(m => m.Name)];

    [Theory]
    [MemberData(nameof(Faults))]
    public void The_checkers_find_that(string error) =>
        FaultHunt.AssertFound(Compiler, RepeatMutants.All.Single(m => m.Name == error), typeof(RepeatTrial), Seeds, output);

    [Fact]
    public void Without_a_fault_the_same_trials_find_nothing() =>
        Assert.Null(FaultHunt.Find(Compiler, new Mutant("nothing", "engine/Protocol/Node"), typeof(RepeatTrial), Seeds));
}
