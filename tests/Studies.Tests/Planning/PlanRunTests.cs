using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Planning;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Tests.Planning;

public sealed class PlanRunTests
{
    private const string Plain = """
        schema: aurigraph.sim/1
        name: plain
        deployment:
          containers:
            - { role: validator, count: 3, cores: 4, memory: 2GB }
            - { role: business, count: 1, cores: 4, memory: 2GB }
        batching: { maxDelay: 50ms }
        workload: { stages: [ { rate: 1K/s, for: rest } ] }
        """;

    [Fact]
    public async Task If_simulations_confirm_less_than_the_ceilings_allow_the_answer_has_both_rates_and_the_cause()
    {
        ScenarioReading reading = ScenarioReader.ReadText(Plain, "plain.yaml");
        var scenario = new LoadedScenario("plain.yaml", [], reading.Experiment!, reading);
        var rules = new PlanRules { Fixed = ["deployment", "batching", "storage", "consensus"] };

        PlanAnswer answer = await new PlanRun(scenario, new PlanTarget(1_000, []), rules, new SlowLedger()).FindAsync(null);

        Assert.Empty(answer.Designs);
        Assert.Equal(1_000, answer.CalculatedTps);
        Assert.InRange(answer.Nearest!.Target.Tps, 450, 625);
        Assert.InRange(answer.Refuted!.Target.Tps, 625, 800);
        Assert.Contains(TerminalWriter.Lines(PlanReport.Of(answer, "1K/s")), line =>
            line.StartsWith("the ceilings allow 1.0K/s, but simulations confirm only", StringComparison.Ordinal)
            && line.Contains("the busiest was apply", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("finality.p95", false)]
    [InlineData("finality.p99", true)]
    public async Task A_limit_on_finality_that_the_target_does_not_replace_is_named(string limited, bool isNamed)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Plain, "plain.yaml", ["thresholds=['lost == 0', 'finality.p95 < 60ms']"]);
        var target = new PlanTarget(1_000, [new Threshold($"{limited} < 1s", limited, "<", 1_000)]);
        var run = new PlanRun(new LoadedScenario("plain.yaml", [], reading.Experiment!, reading), target,
            new PlanRules { Fixed = ["deployment"] }, runner: null);

        string[] remarks = [.. PlanReport.Remarks(await run.FindAsync(null)).Where(r => r.Contains("threshold", StringComparison.Ordinal))];

        Assert.Equal(isNamed ? 1 : 0, remarks.Length);
        Assert.All(remarks, remark => Assert.Contains("threshold finality.p95 < 60ms", remark, StringComparison.Ordinal));
    }

    /// <summary>Simulates with a cost that the ceilings do not know: a ledger applies at most 625 transactions a second.</summary>
    private sealed class SlowLedger : IProbeRunner
    {
        public Task<RunResult> RunAsync(ExperimentDefinition experiment, CancellationToken cancellation) => new SimulatedRunner()
            .RunAsync(experiment with { Costs = experiment.Costs with { ApplyPerTransactionNs = 1_600_000 } }, cancellation);
    }
}
