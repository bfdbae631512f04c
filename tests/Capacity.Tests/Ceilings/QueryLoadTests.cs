using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Judgement;
using Aurigraph.Reports.Text;
using Aurigraph.Scenarios;

namespace Aurigraph.Capacity.Tests.Ceilings;

/// <summary>Queries of balances in simulations, ceilings and verdicts.</summary>
public sealed class QueryLoadTests
{
    private const string Pair = """
        schema: aurigraph.sim/1
        name: pair
        warmup: 3s
        duration: 2s
        drain: 8s
        deployment:
          hosts: [ { id: edge, cores: 2, memory: 2GB } ]
          containers: [ { role: validator, cores: 4, memory: 2GB }, { role: business, cores: 2, memory: 2GB } ]
        crypto: { scheme: none }
        storage: { state: memory }
        workload: { accounts: { count: 10K }, queries: { perTransaction: 100 }, stages: [ { rate: 100/s, for: rest } ] }
        """;

    private const string Http = "workload.client.protocol=http";
    private const string Many = "workload.queries.perTransaction=5000";
    private const string OnDisk = "storage={state: disk, cache: 8MB, writeBuffer: 8MB}";

    [Theory]
    [InlineData(Resources.AdmissionCpu, Http)]
    [InlineData(Resources.AdmissionCpu, "workload.client.protocol=grpc")]
    [InlineData(Resources.OriginEgress, Http, "network.nic=20Mbps")]
    [InlineData(Resources.Gateway, Http, "deployment.infrastructure=[{name: haproxy, host: edge, cores: 0.2, memory: 256MB}]")]
    [InlineData(Resources.EventLoop, Many)]
    [InlineData(Resources.StoreReads, OnDisk, "workload.accounts.count=10M", "costs.diskReadLatency=2ms")]
    public void Queries_are_sustained_below_their_ceiling_and_not_above_it(string resource, params string[] changes)
    {
        ExperimentDefinition experiment = Read(changes).Experiment!;
        double ceiling = CeilingLadder.Of(experiment).First(c => c.Resource == resource).Tps;

        (RunResult below, RunResult above) = (Given.Run(experiment, 0.7 * ceiling), Given.Run(experiment, 1.2 * ceiling));

        Assert.Equal(1, below.Queries!.AnsweredShare);
        Assert.True(below.Queries.Reaches(LoadShares.Carried));
        Assert.InRange(above.Queries!.AnsweredPerSecond / experiment.Workload.QueriesPerTransaction / ceiling, 0.85, 1.05);
        Assert.Equal(SteadyOutcome.Overloaded, SteadyState.Judge(experiment, above).Outcome);
    }

    [Theory]
    [InlineData(0.6, true)]
    [InlineData(1.2, false)]
    public void A_window_that_ends_in_a_peak_fails_the_queries_only_if_each_peak_leaves_a_longer_queue(double share, bool keepsUp)
    {
        double ceiling = CeilingLadder.Of(Read(Http).Experiment!).First(c => c.Resource == Resources.AdmissionCpu).Tps;
        ExperimentDefinition experiment = Read(Http, "warmup=3s", "duration=9s",
            "workload.arrival={rates: [1, 1, 1, 5, 1, 1, 1, 5, 1, 1, 1, 5], step: 1s}").Experiment!;

        QueryFigures queries = Given.Run(experiment, share * ceiling).Queries!;

        Assert.InRange(queries.AnsweredPerSecond, 0, LoadShares.Carried * queries.OfferedPerSecond);
        Assert.Equal(keepsUp, queries.Reaches(LoadShares.Carried));
    }

    [Fact]
    public void A_run_that_commits_all_but_leaves_queries_unanswered_fails_its_verdict_and_its_threshold()
    {
        ExperimentDefinition experiment = Read(Http, Many, "thresholds=[queries.latency.p95 < 1h]").Experiment!;

        RunResult result = ResultCompletion.Complete(Given.Run(experiment, 100), experiment);

        Assert.Matches("did not sustain its load.*but answered only", Verdict.Of(result, experiment).Sentence);
        Assert.Equal("queries unanswered", Shortfall.Of(result)?.Word);
        Assert.Equal((false, true), (result.Thresholds[0].Passed, result.Thresholds[0].IsAtLeast));
    }

    [Fact]
    public void Fifty_times_the_queries_take_hardly_more_events()
    {
        (RunResult few, RunResult many) = (Run(), Run(Many));

        Assert.InRange(many.Queries!.AnsweredPerSecond, 495e3, 505e3);
        Assert.InRange((double)many.Wall.Events! / few.Wall.Events!.Value, 0.8, 1.3);
    }

    [Fact]
    public void A_query_waits_while_the_ledger_executes_a_batch()
    {
        // Batches of 10 transactions take 50 ms, and the ledger is busy for half of the time.
        QueryFigures queries =
            Run("workload.arrival=constant", "batching={maxTransactions: 10, maxDelay: 1s}", "costs.applyPerTransaction=5ms").Queries!;

        Assert.InRange(queries.Latency.Mean!.Value, 12.5, 16);
        Assert.InRange(queries.Latency.Max!.Value, 49, 58);
    }

    [Fact]
    public void Distance_from_the_leader_makes_answers_stale_and_distance_from_the_clients_makes_them_slow()
    {
        QueryFigures stale = Run("network.default.latency=100ms").Queries!, slow = Run("workload.client.latency=20ms").Queries!;

        Assert.InRange(stale.Staleness.P95!.Value, 90, 125);
        Assert.InRange(stale.Latency.P50!.Value, 0.1, 2);
        Assert.InRange(slow.Latency.P50!.Value, 40, 42);
    }

    [Theory]
    [InlineData("seed=1")]
    [InlineData("simulation.detail=full")]
    [InlineData("simulation.detail=full", OnDisk)]
    public void Each_query_is_answered_or_refused_when_its_node_crashes(params string[] changes)
    {
        RunResult result = Run(["workload.arrival=constant", "faults=[{at: 4s, crash: business-1}]", .. changes]);

        Assert.Empty(result.Safety.Violations);
        Assert.InRange(result.Queries!.Latency.Count + result.Queries.Refused, 19_999, 20_001);
        Assert.InRange(result.Queries.AnsweredShare!.Value, 0.49, 0.5);
    }

    [Fact]
    public void Clients_give_up_on_a_paused_node() =>
        Assert.InRange(Run("faults=[{at: 4s, pause: business-1, for: 7s}]").Queries!.Latency.Unfinished, 9_500, 10_500);

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0.5)]
    public void Queries_fail_over_like_transactions(bool failsOver, double answered) => Assert.Equal(answered, Run(
        "deployment.containers[1].count=2", "warmup=9s", "faults=[{at: 2s, crash: business-1}]",
        $"workload.client.failover={(failsOver ? "true" : "false")}").Queries!.AnsweredShare!.Value, 0.02);

    [Fact]
    public void A_table_without_the_costs_of_queries_borrows_them_and_says_so()
    {
        string plain = Read("workload.queries.perTransaction=0").ResolvedYaml;
        ScenarioReading borrowing = ScenarioReader.ReadText(plain, "resolved.yaml", [Many]);

        Assert.Contains("queryPerAccount", Assert.Single(borrowing.Warnings, w => w.Code == "costs.queries-guessed").Text);
        Assert.Equal(Read().Experiment!.Costs.Node, borrowing.Experiment!.Costs.Node);
    }

    [Theory]
    [InlineData("workload.reads=70%", "`workload.queries.perTransaction` to 2.33")]
    [InlineData("workload.arrival={closed: {clients: 5, think: 1ms, timeout: 1s}}", "use `arrival: poisson`")]
    public void A_load_that_cannot_be_read_names_the_remedy(string change, string remedy) =>
        Assert.Contains(remedy, Assert.Single(Read(change).Errors).Message, StringComparison.Ordinal);

    private static RunResult Run(params string[] changes) => Given.Run(Read(changes).Experiment!, 100);

    private static ScenarioReading Read(params string[] changes) => ScenarioReader.ReadText(Pair, "pair.yaml", changes);
}
