using Aurigraph.Measurement;
using Aurigraph.Scenarios;

namespace Aurigraph.Runs.Tests;

/// <summary>A run with a mix reports each kind, and thresholds can name it.</summary>
public sealed class KindResultTests
{
    private const string Mixed = """
        schema: aurigraph.sim/1
        name: mixed
        warmup: 2s
        duration: 2s
        drain: 1s
        deployment: { containers: [ { role: validator, cores: 2, memory: 1GB }, { role: business, cores: 2, memory: 1GB } ] }
        storage: { state: memory }
        workload:
          accounts: { count: 1K }
          mix: [ { name: swap, share: 25%, size: 600B, cpu: 20us }, { name: transfer, share: 75% } ]
          stages: [ { rate: 2K/s, for: rest } ]
        thresholds: [ kinds.swap.finality.p95 < 1h, kinds.swap.committedTps > 1K, kinds.transfer.committedTps > 1K ]
        """;

    [Theory]
    [InlineData("sizes")]
    [InlineData("full")]
    public void The_kinds_add_up_to_the_run_and_meet_their_own_thresholds(string detail)
    {
        RunResult result = Run($"simulation.detail={detail}");

        Assert.Equal(result.Throughput.CommittedTps, result.Kinds.Sum(kind => kind.CommittedTps), 1e-6);
        Assert.Equal(result.Finality.Count, result.Kinds.Sum(kind => kind.Finality.Count));
        Assert.Equal(result.Finality.Max, result.Kinds.Max(kind => kind.Finality.Max));
        Assert.InRange(result.Kinds[0].CommittedTps, 440, 560);
        Assert.Equal([true, false, true], result.Thresholds.Select(threshold => threshold.Passed));
    }

    [Fact]
    public void Unfinished_transactions_make_the_finality_of_a_kind_a_lower_bound()
    {
        RunResult result = Run("faults=[{at: 3s, crash: validator-1}]");

        Assert.InRange(result.Kinds.Sum(kind => kind.Finality.Unfinished) - result.Finality.Unfinished, 0, 1);
        Assert.Equal((false, true), (result.Thresholds[0].Passed, result.Thresholds[0].IsAtLeast));
    }

    [Theory]
    [InlineData("kinds.swop.finality.p95 < 1s", "use one of its kinds: `swap`")]
    [InlineData("kinds.swap.p95 < 1s", "`kinds.NAME.finality.p95`")]
    public void A_wrong_threshold_names_the_remedy(string threshold, string remedy) => Assert.Contains(remedy,
        Assert.Single(ScenarioReader.ReadText(Mixed, "m.yaml", [$"thresholds=[{threshold}]"]).Errors).Message, StringComparison.Ordinal);

    private static RunResult Run(string change)
    {
        ScenarioReading reading = ScenarioReader.ReadText(Mixed, "mixed.yaml", [change]);
        Assert.Empty(reading.Errors);
        return Simulator.Run(new LoadedScenario("mixed.yaml", [], reading.Experiment!, reading), null, null, CancellationToken.None).Result;
    }
}
