using Aurigraph.PlantedFaults.Tests.Compiling;
using Aurigraph.PlantedFaults.Tests.Mutants;
using Aurigraph.PlantedFaults.Tests.Trials;
using Xunit.Abstractions;

namespace Aurigraph.PlantedFaults.Tests;

/// <summary>The safety checkers find every fault planted in the actors of a node.</summary>
[Trait("Category", "slow")]
public sealed class NodeFaultTests(ITestOutputHelper output)
{
    private const ulong Seeds = 100;

    private static readonly MutantCompiler Compiler = new("engine/Protocol/Node", "engine/Protocol/Ordering");

    public static TheoryData<string> Faults => [.. NodeMutants.All.Select(m => m.Name)];

    [Theory]
    [MemberData(nameof(Faults))]
    public void The_checkers_find_that(string error) =>
        FaultHunt.AssertFound(Compiler, NodeMutants.All.Single(m => m.Name == error), typeof(NodeTrial), Seeds, output);

    [Fact]
    public void Without_a_fault_the_same_trials_find_nothing() =>
        Assert.Null(FaultHunt.Find(Compiler, new Mutant("nothing", "engine/Protocol/Node"), typeof(NodeTrial), Seeds));
}
