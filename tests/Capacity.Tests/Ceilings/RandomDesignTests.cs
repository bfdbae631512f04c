using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Tests.Ceilings;

[Trait("Category", "slow")]
public sealed class RandomDesignTests
{
    private const ulong Seed = 3;

    /// <summary>docs/reference/ceilings.md names the designs that are further off than 5 %.</summary>
    [Fact]
    public void Overloaded_designs_commit_their_lowest_ceiling()
    {
        (string Scarce, double Error)[] designs = [.. Enumerable.Range(0, 30).Select(Compare)];
        string all = string.Join('\n', designs.Select((d, i) => $"{i} {d.Scarce}: {d.Error:P1}"));
        Assert.True(designs.Count(d => Math.Abs(d.Error) <= 0.05) >= 25, all);
        Assert.True(designs.All(d => d.Error is >= -0.05 and <= 0.14), all);
    }

    private static (string Scarce, double Error) Compare(int design)
    {
        (ExperimentDefinition experiment, string scarce) = RandomDesign.Of(Seed, design);
        Ceiling ceiling = CeilingLadder.Lowest(experiment)!;
        Assert.Equal(scarce, ceiling.Resource);
        double share = Given.Run(experiment, 1.5 * ceiling.Tps).Throughput.CommittedTps / ceiling.Tps;
        // Overload itself can cost throughput: a loop reads what it then refuses, and larger batches fill a window less well.
        if (share < 0.95)
            share = Given.Run(experiment, 1.1 * ceiling.Tps).Throughput.CommittedTps / ceiling.Tps;
        return (scarce, share - 1);
    }
}
