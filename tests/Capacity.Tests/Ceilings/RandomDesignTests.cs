using Aurigraph.Capacity.Ceilings;
using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Tests.Ceilings;

/// <summary>RandomDesignErrors.csv records by how much each design's committed rate misses its ceiling. An error may only shrink:
/// <c>AURIGRAPH_APPROVE=1</c> writes those that did, and those of new designs.</summary>
[Trait("Category", "slow")]
public sealed class RandomDesignTests
{
    private const ulong Seed = 3;
    private const int Designs = 30;
    private const string Record = "tests/Capacity.Tests/Ceilings/RandomDesignErrors.csv";

    /// <summary>Single runs of a design differ by several percent from seed to seed, so its error is the mean of this many.</summary>
    private const int Runs = 8;

    /// <summary>Runs are short, so any change of a trace moves their rates a little. This allowance for that is a guess.</summary>
    private const double NoisePercent = 1;

    [Fact]
    public void No_overloaded_design_is_further_from_its_lowest_ceiling_than_recorded()
    {
        var recorded = File.ReadLines(RepositoryFolder.PathOf(Record)).Skip(1).Select(Error.Parse).ToDictionary(e => e.Design);
        Assert.All(recorded.Keys, design => Assert.InRange(design, 0, Designs - 1));
        Error[] errors = [.. Enumerable.Range(0, Designs).Select(Measure)];

        if (Approval.IsRequested)
        {
            foreach (Error error in errors.Where(e => !recorded.TryGetValue(e.Design, out Error? known) || e.IsBetterThan(known)))
                recorded[error.Design] = error;
            File.WriteAllLines(RepositoryFolder.PathOf(Record),
                [Error.Header, .. recorded.Values.OrderBy(e => e.Design).Select(e => $"{e}")]);
        }

        Assert.All(errors, error =>
        {
            Assert.True(recorded.TryGetValue(error.Design, out Error? known), $"{error} is new; run this test with AURIGRAPH_APPROVE=1.");
            Assert.False(error.IsWorseThan(known), $"{error} is worse than the record, {known.Percent} %. Mend the ceiling.");
            Assert.False(error.IsBetterThan(known),
                $"{error} is better than the record, {known.Percent} %; run this test with AURIGRAPH_APPROVE=1.");
        });
    }

    private static Error Measure(int design)
    {
        (ExperimentDefinition experiment, string scarce) = RandomDesign.Of(Seed, design);
        Ceiling ceiling = CeilingLadder.Lowest(experiment)!;
        Assert.Equal(scarce, ceiling.Resource);
        double share = Enumerable.Range(0, Runs).Average(run => ShareOf(ceiling, experiment with { Seed = experiment.Seed + (ulong)run }));
        return new Error(design, scarce, Math.Round(100 * (share - 1), 1));
    }

    private static double ShareOf(Ceiling ceiling, ExperimentDefinition experiment)
    {
        double Committed(double load) => Given.Run(experiment, load * ceiling.Tps).Throughput.CommittedTps / ceiling.Tps;
        double share = Committed(1.5);
        // Overload itself can cost throughput: larger batches fill a window less well.
        return share < 0.95 ? Math.Max(share, Committed(1.1)) : share;
    }

    /// <summary>The committed rate of a design relative to its ceiling, in percent; positive above the ceiling.</summary>
    private sealed record Error(int Design, string Resource, double Percent)
    {
        public const string Header = "design,resource,errorPercent";

        public static Error Parse(string line)
        {
            string[] cells = line.Split(',');
            return new Error(int.Parse(cells[0]), cells[1], double.Parse(cells[2]));
        }

        /// <summary>A ceiling is an upper bound, so a design that rises above it is worse even if it ends up closer.</summary>
        public bool IsWorseThan(Error known) =>
            Math.Abs(Percent) > Math.Abs(known.Percent) + NoisePercent || Percent > Math.Max(0, known.Percent) + NoisePercent;

        public bool IsBetterThan(Error known) => Math.Abs(Percent) < Math.Abs(known.Percent) - NoisePercent && !IsWorseThan(known);

        public override string ToString() => $"{Design},{Resource},{Percent:+0.0;-0.0;0.0}";
    }
}
