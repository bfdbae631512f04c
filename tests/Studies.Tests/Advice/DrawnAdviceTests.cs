using System.Collections.Concurrent;
using System.Globalization;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Judgement;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Planning;
using Aurigraph.Studies.Tests.Planning;
using Xunit.Abstractions;
using static System.FormattableString;

namespace Aurigraph.Studies.Tests.Advice;

/// <summary>Checks each answer of <c>capacity</c> and <c>plan</c> for generated scenarios by plain runs, which are at least five times as
/// long, have another seed, and have the user's own load. AURIGRAPH_ADVICE_SEED gives the study other scenarios.</summary>
[Trait("Category", "slow")]
public sealed class DrawnAdviceTests(ITestOutputHelper output)
{
    private const int Longer = 5;

    /// <summary>A run with only a few calls of a rare kind passes or fails a limit on finality by chance.</summary>
    private const int RareCallsMin = 60;

    private const string TwiceTooHigh = "TWICE TOO HIGH";

    [Fact]
    [Trait("Suite", "promises")]
    public void The_advice_for_a_few_scenarios_holds() => Assert.Empty(Check(first: 1, count: 3).SelectMany(flaws => flaws));

    [Fact]
    public void The_advice_holds_for_57_of_60_scenarios_and_no_figure_is_twice_too_high()
    {
        static int Variable(string name, int usual) =>
            Environment.GetEnvironmentVariable(name) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : usual;
        int count = Variable("AURIGRAPH_ADVICE_COUNT", 60);

        string[][] flaws = Check(Variable("AURIGRAPH_ADVICE_SEED", 101), count);

        Assert.DoesNotContain(flaws.SelectMany(all => all), flaw => flaw.Contains(TwiceTooHigh, StringComparison.Ordinal));
        Assert.InRange(flaws.Count(all => all.Length > 0), 0, count / 20);
    }

    private static IEnumerable<Answer> Answers(DrawnNeed need)
    {
        LoadedScenario scenario = need.Scenario;
        IReadOnlyList<Threshold> level = [.. scenario.Experiment.Thresholds, new("lost == 0", "lost", "==", 0)];
        var settings = new CapacitySettings(level, SeedCount: 1);
        // These are the parts of a study that give figures. Its ranges and curves would double the time.
        var probes = new SimulatedProbes(1, null);
        var designs = new BetterDesigns(scenario, settings, probes);
        ScenarioCapacity found = Result(new DesignJudge(probes, settings, scenario.Experiment, new ProbeLog()).JudgeAsync(default));
        if (found.Knee is { } knee)
            yield return new Answer("as written", scenario.Reading.ResolvedYaml, knee.Mid, IsHighest: true, found.RecoveringTps);
        if (Result(designs.SettingsAsync(found, default)) is { } best)
        {
            found = found with { Tuned = best };
            yield return Answer.Of("best settings", best);
        }
        foreach (StepToTarget step in Result(designs.StepsAsync(found, _ => { }, default)))
            yield return Answer.Of($"step {step.Kind}", step.Design);
        var target = new PlanTarget(TracePeak.Rate(scenario.Experiment.Workload), scenario.Experiment.Thresholds);
        var search = new PlanRun(scenario, target, GivenNeeds.OnAws, new LocalRunner(1)) { IsBrief = true };
        if (Result(search.FindAsync(null)).Order is { Qualifies: true } bought)
            yield return new Answer("order", DesignFile.Read(scenario, bought.Design).ResolvedYaml, need.Tps, IsHighest: false, need.Tps);
    }

    private static T Result<T>(Task<T> work) => work.GetAwaiter().GetResult();

    private static IEnumerable<string> Flaws(DrawnNeed need, Answer answer)
    {
        if (Failure(need, answer, 0.9 * answer.Tps) is { } failure)
            yield return $"90 % fails: {failure}{(Failure(need, answer, answer.Tps / 2) is null ? "" : $" {TwiceTooHigh}")}";
        if (answer.IsHighest && Failure(need, answer, 1.25 * answer.Tps) is null)
            yield return "125 % is sustained";
        if (answer.RecoveringTps is > 0 and double tps && Failure(need, answer, tps, restarts: true) is { } stuck)
            yield return Invariant($"no recovery at {tps:0}: {stuck}");
    }

    /// <summary>Why a design does not sustain a load; null if it does.</summary>
    private static string? Failure(DrawnNeed need, Answer answer, double tps, bool restarts = false)
    {
        string limits = need.Settings.Single(setting => setting.StartsWith("thresholds=", StringComparison.Ordinal));
        double rarest = need.Scenario.Experiment.Workload.Mix?.Kinds.Min(kind => kind.Share) ?? 1;
        int times = Math.Max(Longer, (int)(RareCallsMin / (rarest * tps) / DrawnNeed.LoadSeconds));
        // The window then begins 21 s after the restart.
        string[] restart = ["faults=[{at: 12s, crash: leader, restartAfter: 3s}]", "warmup=36s", $"duration={(times - 3) * DrawnNeed.LoadSeconds}s"];
        LoadedScenario plain = Enumerable.Range(777, 100)
            .Select(seed => DrawnNeed.Read(answer.Scenario, [.. need.Load(tps, times), limits, $"seed={seed}", .. restarts ? restart : []]))
            .First(scenario => DrawnNeed.StartsWithFarthestLeader(scenario.Experiment));
        RunResult run = Simulator.Run(plain, null, null, CancellationToken.None).Result;
        double final = run.Finality.Count / (run.Throughput.OfferedTps * plain.Experiment.Duration.Seconds);
        if (!RunJudgement.Holds(run) || run.Stranded is not null || final < 0.999)
            return Invariant($"{RunJudgement.Finding(run)}, {final:P1} final, {run.Thresholds[0].Expression} is {run.Thresholds[0].Actual:0}");
        if (run.Queries is { AnsweredShare: < 0.999 } queries)
            return Invariant($"{queries.AnsweredShare:P2} of the queries were answered");
        // A store that cannot keep up with merging still commits for minutes.
        SteadinessSeries series = run.Steadiness!;
        var filling = FillTrend.First(series.Fills, series.SamplesBefore(plain.Experiment.Warmup), series.StepSeconds);
        return filling is { IsDoubtful: false } ? $"{filling.Series.Quantity} keeps growing" : null;
    }

    /// <summary>The flaws of the answers for each scenario.</summary>
    private string[][] Check(int first, int count) =>
        [.. Partitioner.Create(Enumerable.Range(first, count), EnumerablePartitionerOptions.NoBuffering).AsParallel()
            .Select(seed => Check(seed))];

    private string[] Check(int seed)
    {
        var need = DrawnNeed.Of(seed);
        output.WriteLine($"seed {seed} is {string.Join(" ; ", need.Scenario.Overrides)}");
        List<string> flaws = [];
        foreach (Answer answer in Answers(need))
        {
            output.WriteLine(Invariant($"seed {seed}, {answer.Name}: {answer.Tps:0} TPS, recovers at {answer.RecoveringTps:0}"));
            flaws.AddRange(Flaws(need, answer).Select(flaw => $"FLAW in seed {seed}, {answer.Name}: {flaw}"));
        }
        flaws.ForEach(output.WriteLine);
        output.WriteLine($"seed {seed} is done");
        return [.. flaws];
    }

    /// <summary>A figure with the text of its scenario. Loads are mean rates in transactions per second.</summary>
    private sealed record Answer(string Name, string Scenario, double Tps, bool IsHighest, double? RecoveringTps)
    {
        public static Answer Of(string name, BestSettings design) =>
            new(name, design.ScenarioText!, design.SustainedTps, IsHighest: true, design.RecommendedTps);
    }
}
