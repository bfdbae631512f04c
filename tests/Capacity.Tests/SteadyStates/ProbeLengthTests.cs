using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Capacity.Tests.Search;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.SteadyStates;

public sealed class ProbeLengthTests
{
    [Theory]
    [InlineData("1K", 4)]
    [InlineData("1M", 30)]
    public void A_window_waits_for_a_whole_checkpoint_only_if_that_is_large(string accounts, double seconds)
    {
        ExperimentDefinition design =
            SampleRun.Network(1, "storage={ state: memory, checkpointInterval: 30s }", $"workload.accounts.count={accounts}");

        Assert.Equal(seconds, ProbeLength.Of(design, new PlanTarget(1_000, []), ProbeCare.Usual).Least.Seconds);
    }

    [Fact]
    public void A_window_holds_two_of_the_checkpoints_that_changed_records_bring_forward()
    {
        ExperimentDefinition design = SampleRun.Network(1, "storage={ state: memory, checkpointInterval: 60s }",
            "workload.accounts.count=1K", "workload.records.existing=1M",
            "workload.mix=[{ name: hold, share: 100%, writes: 0, records: { changes: 1, size: 500B } }]");
        double period = StoreModel.Of(design, design.Deployment.Containers[0]).CheckpointTransactionsMax / 3_000;

        Assert.InRange(period, 4, 25);
        Assert.InRange(ProbeLength.Of(design, new PlanTarget(3_000, []), ProbeCare.Usual).Least.Seconds, 2 * period, (2 * period) + 1);
    }

    [Fact]
    public void A_window_holds_a_checkpoint_with_the_records_of_a_whole_interval()
    {
        ExperimentDefinition design = SampleRun.Network(1, "storage={ state: memory, checkpointInterval: 5s }",
            "workload.accounts.count=2M", "workload.mix=[{ name: issue, share: 100%, records: { creates: 1, size: 1KB } }]");

        Assert.Equal(10, ProbeLength.Of(design, new PlanTarget(1_400, []), ProbeCare.Usual).Least.Seconds);
    }

    [Fact]
    public void The_looks_grow_by_half_and_one_is_at_the_shortest_window_that_can_pass()
    {
        var length = new ProbeLength(Duration.Zero, Duration.FromSeconds(1), Duration.FromSeconds(4), Duration.FromSeconds(12));

        Assert.Equal([1, 2, 3, 4, 6, 9], length.Looks().Select(look => look.Seconds));
    }

    [Fact]
    public async Task A_ledger_that_grows_is_probed_with_the_records_of_five_minutes()
    {
        ExperimentDefinition design = SampleRun.Network(1, "storage={ state: memory }",
            "workload.mix=[{ name: issue, share: 100%, records: { creates: 1, size: 1KB } }]");
        var runner = new ScriptedRunner(simulated => simulated.Workload.Accounts.AddedRecords < 300_000 ? 1e6 : 0);

        (Study.Probe below, SteadyRun run) = await new Trial(runner, []).RunAsync(design, 990, 1, CancellationToken.None);
        Study.Probe above = await new Trial(runner, []).AskAsync(design, 1_010, 1, CancellationToken.None);

        Assert.Equal((true, false), (below.IsSustained, above.IsSustained));
        Assert.Equal(0, run.Experiment.Workload.Accounts.AddedRecords);
    }
}
