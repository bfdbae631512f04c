using System.Collections.Concurrent;
using System.Globalization;
using Aurigraph.Capacity.Orders;
using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Studies.Capacity;
using Aurigraph.Studies.Capacity.Questions;
using Aurigraph.Studies.Planning;
using Aurigraph.Studies.Tests.Planning;
using Xunit.Abstractions;
using static System.FormattableString;

namespace Aurigraph.Studies.Tests.Advice;

/// <summary>Checks each answer of <c>capacity</c> and <c>plan</c> for generated scenarios by <see cref="PlainRuns"/>. The variables
/// AURIGRAPH_ADVICE_SEED and AURIGRAPH_ADVICE_COUNT choose a part of the study, or other scenarios.</summary>
[Trait("Category", "slow")]
public sealed class DrawnAdviceTests(ITestOutputHelper output)
{
    private const string TwiceTooHigh = "TWICE TOO HIGH";

    [Fact]
    [Trait("Suite", "promises")]
    public void The_advice_for_a_few_scenarios_holds() => Assert.Empty(Check(first: 1, count: 3).SelectMany(flaws => flaws));

    [Theory]
    [InlineData(8_018)]
    [InlineData(8_023)]
    [InlineData(8_032)]
    [InlineData(8_057)]
    [InlineData(9_007)]
    public void A_need_that_has_shaped_a_rule_gets_an_order_that_holds_unless_formulas_rule_one_out(int seed)
    {
        var need = DrawnNeed.Of(seed);

        Assert.Empty(Ordered(need).SelectMany(answer => Flaws(need, answer)));
    }

    [Fact]
    public void The_advice_holds_for_a_scenario_whose_larger_write_buffers_would_leave_no_memory() => Assert.Empty(Check(seed: 9_014));

    [Fact]
    public void The_advice_holds_for_57_of_60_scenarios_and_no_figure_is_twice_too_high()
    {
        static int Variable(string name, int usual) =>
            Environment.GetEnvironmentVariable(name) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : usual;
        int count = Variable("AURIGRAPH_ADVICE_COUNT", 60);

        string[][] flaws = Check(Variable("AURIGRAPH_ADVICE_SEED", 9_001), count);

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
        if (found.Knee is not null)
            yield return Answer.Of("as written", scenario.Reading.ResolvedYaml, found);
        if (Result(designs.SettingsAsync(found, default)) is { } best)
        {
            found = found with { Tuned = best };
            yield return Answer.Of("best settings", best);
        }
        foreach (StepToTarget step in Result(designs.StepsAsync(found, _ => { }, default)))
            yield return Answer.Of($"step {step.Kind}", step.Design);
        var cases = new CaseStudy(scenario, found, settings, probes);
        foreach (StudyCase row in Result(cases.FindAsync([.. need.Questions.Select(text => new Question(text))], _ => { }, default)))
        {
            if (row is { IsAsked: true, Written.Knee: not null })
                yield return Answer.Of(row.Change, row.Files[0].Text, row.Written);
            if (row is { IsAsked: true, Best.Knee: not null })
                yield return Answer.Of($"{row.Change} at best", row.Files[^1].Text, row.Best);
        }
        foreach (Answer order in Ordered(need))
            yield return order;
    }

    /// <summary>The order for a need; empty if formulas rule one out.</summary>
    private static IEnumerable<Answer> Ordered(DrawnNeed need)
    {
        LoadedScenario scenario = need.Scenario;
        var target = new PlanTarget(TracePeak.Rate(scenario.Experiment.Workload), scenario.Experiment.Thresholds);
        Order? OrderWith(IJobRunner? jobs) =>
            Result(new PlanRun(scenario, target, GivenNeeds.OnAws, jobs) { IsBrief = true }.FindAsync(null)).Order;
        Order? bought = OrderWith(new LocalRunner(1));
        if (bought is { Qualifies: true })
            yield return new Answer("order", DesignFile.Read(scenario, bought.Design).ResolvedYaml, need.Tps, High: null, need.Tps);
        else if (OrderWith(jobs: null) is { Qualifies: true })
            yield return new Answer("order", "", need.Tps, null, null) { Refusal = bought?.Shortfall ?? "no design" };
    }

    private static T Result<T>(Task<T> work) => work.GetAwaiter().GetResult();

    private static IEnumerable<string> Flaws(DrawnNeed need, Answer answer)
    {
        if (answer.Refusal is { } refusal)
        {
            yield return $"none was found, although no formula rules one out: {refusal}";
            yield break;
        }
        var runs = new PlainRuns(need, answer.Scenario);
        if (runs.Failure(0.9 * answer.Tps) is { } failure)
            yield return $"90 % fails: {failure}{(runs.Failure(answer.Tps / 2) is null ? "" : $" {TwiceTooHigh}")}";
        if (answer.RecoveringTps is > 0 and double tps && runs.Failure(tps, restarts: true) is { } stuck)
            yield return Invariant($"no recovery at {tps:0}: {stuck}");
        if (answer.High is not { } high)
            yield break;
        if (high > 2 * answer.Tps)
            yield return "the range is wider than a factor of two";
        if (runs.Failure(1.25 * high) is null)
            yield return "125 % is sustained";
        foreach (string flaw in runs.FlawsOfShortRun(1.25 * high))
            yield return flaw;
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
            output.WriteLine(Invariant(
                $"seed {seed}, {answer.Name}: {answer.Tps:0} to {answer.High:0} TPS, recovers at {answer.RecoveringTps:0}"));
            flaws.AddRange(Flaws(need, answer).Select(flaw => $"FLAW in seed {seed}, {answer.Name}: {flaw}"));
        }
        flaws.ForEach(output.WriteLine);
        output.WriteLine($"seed {seed} is done");
        return [.. flaws];
    }

    /// <summary>A figure with the text of its scenario. Loads are mean rates in transactions per second. A highest load has a high end,
    /// which is the load itself unless rare calls leave a range.</summary>
    private sealed record Answer(string Name, string Scenario, double Tps, double? High, double? RecoveringTps)
    {
        /// <summary>Why there is no answer although there should be one; otherwise null.</summary>
        public string? Refusal { get; init; }

        public static Answer Of(string name, string scenario, ScenarioCapacity judged) =>
            new(name, scenario, judged.Knee!.Mid, judged.UndecidedUpTo ?? judged.Knee.Mid, judged.RecoveringTps);

        public static Answer Of(string name, BestSettings best) =>
            new(name, best.ScenarioText!, best.SustainedTps, best.Judged!.UndecidedUpTo ?? best.SustainedTps, best.RecommendedTps);
    }
}
