using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;

namespace Aurigraph.Capacity.Tests.Ceilings;

[Trait("Category", "slow")]
public sealed class RandomDesignTests
{
    private const ulong Seed = 3;

    /// <summary>docs/reference/ceilings.md names the designs that are further off than 5 %.</summary>
    [Fact]
    public void Overloaded_designs_commit_their_lowest_ceiling()
    {
        (string Scarce, double Error, double OfSlowest)[] designs = [.. Enumerable.Range(0, 30).Select(Compare)];
        string all = string.Join('\n', designs.Select((d, i) => $"{i} {d.Scarce}: {d.Error:P1}, slowest node {d.OfSlowest:P1}"));
        Assert.True(designs.Count(d => Math.Abs(d.Error) <= 0.05) >= 25, all);
        Assert.True(designs.All(d => d.Error >= -0.05), all);
        // A ceiling counts the work of following the log. A business node that falls behind puts that off, and admits more meanwhile.
        Assert.True(designs.All(d => (d.Scarce == Resources.EventLoop ? d.OfSlowest : d.Error) <= 0.14), all);
    }

    private static (string Scarce, double Error, double OfSlowest) Compare(int design)
    {
        (ExperimentDefinition experiment, string scarce) = RandomDesign.Of(Seed, design);
        Ceiling ceiling = CeilingLadder.Lowest(experiment)!;
        Assert.Equal(scarce, ceiling.Resource);
        RunResult result = Given.Run(experiment, 1.5 * ceiling.Tps);
        // Overload itself can cost throughput: larger batches fill a window less well.
        if (result.Throughput.CommittedTps < 0.95 * ceiling.Tps)
            result = Given.Run(experiment, 1.1 * ceiling.Tps);
        double share = result.Throughput.CommittedTps / ceiling.Tps;
        double fallsBehind = LagTrend.Of(experiment, result).Select(lag => lag.Share).DefaultIfEmpty().Max();
        return (scarce, share - 1, (share * (1 - fallsBehind)) - 1);
    }
}
