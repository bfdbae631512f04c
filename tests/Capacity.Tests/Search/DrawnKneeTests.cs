using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;
using Xunit.Abstractions;

namespace Aurigraph.Capacity.Tests.Search;

/// <summary>Checks measured knees of drawn designs against plain runs of a minute, with a seed that the search did not use. Set
/// AURIGRAPH_DRAWN_KNEES to check more designs than one of each kind.</summary>
[Trait("Category", "slow")]
public sealed class DrawnKneeTests(ITestOutputHelper output)
{
    /// <summary>At 95 % of its knee, merging pauses for less than the time between two samples.</summary>
    private const int MergesWithShortPauses = 2930;

    private static readonly int First =
        int.TryParse(Environment.GetEnvironmentVariable("AURIGRAPH_FIRST_CASE"), out int first) ? first : 0;

    private static readonly int Count =
        int.TryParse(Environment.GetEnvironmentVariable("AURIGRAPH_DRAWN_KNEES"), out int count) ? count : DrawnDesign.Kinds.Length;

    public static TheoryData<int> Numbers => [.. Enumerable.Range(First, Count).Union([MergesWithShortPauses])];

    [Theory]
    [MemberData(nameof(Numbers))]
    public async Task A_plain_run_carries_95_percent_of_the_knee_and_not_112(int number)
    {
        var design = DrawnDesign.Of(number);
        Threshold[] level = [new("finality.p95 < limit", "finality.p95", "<", design.LimitMs)];
        var log = new ProbeLog();
        var judge = new DesignJudge(new SimulatedRunner(), new CapacitySettings(level, 1), design.Experiment, log);

        FoundKnee found = await judge.HighestAsync(CancellationToken.None);

        double knee = found.Bracket.Sustained!.Value;
        SteadyVerdict below = await PlainRunAsync(design.Experiment, level, 0.95 * knee);
        SteadyVerdict above = await PlainRunAsync(design.Experiment, level, 1.12 * knee);
        string story = $"{design.Kind}: knee {knee:0}, {found.FallbackReason ?? "measured"}; 95 %: {below.Reason}; 112 %: {above.Reason}";
        output.WriteLine(story);
        foreach (Probe probe in log.Of(design.Experiment, design.Experiment.Seed))
            output.WriteLine($"  {probe.Rate:0}/s for {probe.WindowSeconds:0.#} s: {probe.Outcome} {probe.Reason}");
        Assert.True(below.Outcome == SteadyOutcome.Sustained, story);
        Assert.True(above.Outcome != SteadyOutcome.Sustained, story);
    }

    private static async Task<SteadyVerdict> PlainRunAsync(ExperimentDefinition design, Threshold[] level, double rate)
    {
        SteadyRun run = await new Trial(new SimulatedRunner(), level).MeasureAsync(
            design with { Seed = design.Seed + 1_000 }, rate, design.Warmup, Duration.FromSeconds(60), EarlyEnd.Never, default);
        RunResult result = run.Result;
        Assert.Empty(result.Safety.Violations);
        return SteadyState.Judge(run.Experiment, result);
    }
}
