using Aurigraph.Experiment.Sweeps;
using Aurigraph.Reports.Sweeps;
using Aurigraph.Reports.Writers;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Tests;
using Aurigraph.Runs.Tests.Browser;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Sweeps;
using Aurigraph.Studies.Sweeps;

namespace Aurigraph.Studies.Tests.Sweeps;

public sealed class SweepExecutionTests : IDisposable
{
    private const string Grid = "vary: { batching.maxDelay: [2ms, 20ms] }\nseeds: 1..2";

    private readonly ScenarioFolder _folder = ScenarioFolder.WithSmall("thresholds: [ finality.p95 < 40ms ]");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_run_of_a_sweep_is_the_run_of_the_scenario_with_its_values_and_seed()
    {
        ScenarioReading reading = ScenarioReader.Read(_folder["small.yaml"], ["batching.maxDelay=20ms", "seed=2"]);
        CompletedRun alone = Simulator.Run(new LoadedScenario("", [], reading.Experiment!, reading), null, null, CancellationToken.None);

        SweepResult result = await RunAsync(Grid, new LocalRunner(2));

        Assert.Equal(alone.Result.TraceHash, (string?)result.Runs[3].Summary["traceHash"]);
    }

    [Fact]
    public async Task Each_row_of_a_list_is_compared_with_the_unchanged_scenario_and_not_with_other_rows()
    {
        SweepResult result = await RunAsync("vary: [ { batching.maxTransactions: 50K }, { batching.maxDelay: 30ms } ]", new LocalRunner(2));

        IReadOnlyList<RowEffect> rows = RowEffect.Of(result);
        Assert.Equal([true, false], rows.Select(r => r.HasSameTrace));
        Assert.InRange(rows[1].Difference("finality.p50")!.Mean, 5, 20);
        Assert.Equal(0, MainEffect.Of(result, "finality.p50").Single(e => e.Key.Path == "batching.maxTransactions").Size);
        Assert.Equal((2, false), (result.Runs.Count, result.IsPartial));
    }

    [Fact]
    public async Task The_summary_says_which_runs_were_overloaded_or_began_without_a_leader_and_which_keys_change_nothing()
    {
        SweepResult result = await RunAsync("""
            vary:
              - { warmup: 500ms, "deployment.containers[1].cores": 0.02 }
              - { consensus.electionTimeout: 500ms }
              - { warmup: 500ms, "deployment.containers[*].node.threads": 4, node.threads: 8 }
            """, new LocalRunner(2));

        IReadOnlyList<string> lines = TerminalWriter.Lines(SweepReport.Of(result, ""));
        Assert.Contains("One was overloaded", lines[0], StringComparison.Ordinal);
        Assert.Contains("Setting `node.threads` changes nothing", lines[1], StringComparison.Ordinal);
        Assert.Matches("In run 2, .*`warmup`", lines[2]);
    }

    [Fact]
    public async Task A_cancelled_sweep_reports_its_runs_and_later_goes_on_to_the_same_result()
    {
        using var stop = new CancellationTokenSource();
        SweepResult partial = await RunAsync(Grid, new CachingRunner(new ThirdJobRunner(stop.Cancel), _folder["jobs"]), stop.Token);
        var again = new CachingRunner(new LocalRunner(2), _folder["jobs"]);

        SweepResult resumed = await RunAsync(Grid, again);

        Assert.Equal((true, 2, 2), (partial.IsPartial, partial.Runs.Count, again.Reused));
        Assert.Equal(SweepDocument.Text(await RunAsync(Grid, new LocalRunner(1))), SweepDocument.Text(resumed));
    }

    [Fact]
    public async Task A_run_that_fails_is_named_by_the_command_that_replays_it()
    {
        Exception failure = await Assert.ThrowsAsync<JobFailedException>(
            () => RunAsync(Grid, new ThirdJobRunner(() => throw new InvalidOperationException())));

        Assert.EndsWith("small.yaml --seed 1 --set batching.maxDelay=20ms", failure.Message, StringComparison.Ordinal);
    }

    [RequiresTheory(typeof(BrowserScript))]
    [Trait("Category", "live")]
    [InlineData("""
        samples: 16
        figures: [committedTps, finality.p95, "container[validator].cpuUtilisation.max"]
        pareto: ["container[validator].cpuUtilisation.max", finality.p95]
        vary:
          batching.maxDelay: { range: [1ms, 50ms] }
          workload.stages: [ [ { rate: 500/s, for: rest } ], [ { rate: 2K/s, for: rest } ] ]
          network: [ideal, lan-1g, lan-10g]
        """)]
    public async Task No_text_of_the_page_touches_another_or_is_cut_off(string sweep)
    {
        SweepReport.Write(_folder["page"], await RunAsync(sweep, new LocalRunner(2)));

        BrowserScript.Run("layout.test.mjs", new Uri(_folder["page/report.html"]));
    }

    private Task<SweepResult> RunAsync(string text, IJobRunner runner, CancellationToken cancellation = default)
    {
        SweepPlan plan =
            SweepReader.ReadText($"schema: aurigraph.sim/sweep/1\nname: test\nscenario: small.yaml\n{text}", _folder["s.yaml"], 100).Plan!;
        return SweepExecution.RunAsync(plan, runner, null, cancellation);
    }

    /// <summary>Runs jobs on the calling thread, and does something before the third.</summary>
    private sealed class ThirdJobRunner(Action before) : IJobRunner
    {
        private int _jobs;

        public int Slots => 1;

        public Task<TResult> RunAsync<TResult>(IJob<TResult> job, CancellationToken cancellation)
            where TResult : class
        {
            if (++_jobs == 3)
                before();
            return Task.FromResult(job.Run(cancellation));
        }
    }
}
