using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Tests;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Accuracy;
using Aurigraph.Studies.Confirming;
using Aurigraph.Units;

namespace Aurigraph.Studies.Tests.Confirming;

/// <summary>Confirms Option B in worlds that only state a highest rate and a bottleneck.</summary>
public sealed class KneeConfirmationTests : ILedgerWorlds
{
    private const double Knee = 7_400;

    private static readonly ScenarioReading Reading = ScenarioReader.Read("option-b", ["costs=unknown-disk"]);

    private readonly List<ExperimentDefinition> _live = [];
    private Bottleneck _projected = new("disk", "validator-container-1", 1);
    private Bottleneck _measured = new("disk", "validator-container-3", 1);
    private double _realTps = 7_100;
    private Func<ExperimentDefinition, double> _simulatedTps = _ => Knee;
    private double[] _speeds = [];
    private Warning[] _warnings = [];

    [Fact]
    public void An_overload_like_its_projection_and_a_sustained_load_below_the_knee_confirm_it()
    {
        LiveConfirmation confirmation = Confirm();

        Assert.True(confirmation.Confirms);
        Assert.All(_live, run => Assert.True(run.Live.EmulateHardware));
        Assert.Equal([2, 0.9], _live.Select(run => Math.Round(run.Workload.PeakRate * run.Live.Slowdown / Knee, 3)));
        Assert.Contains(ConfirmationWords.Of(confirmation, Reading.Experiment!, "Option B"),
            fact => fact.Name is "confirmed" && fact.Text.StartsWith("7,100 TPS", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(9_000, "disk", "validator-container-1")]
    [InlineData(6_000, "disk", "validator-container-1")]
    [InlineData(7_400, "cpu", "validator-container-1")]
    [InlineData(7_400, "disk", "business-container-1")]
    public void Another_rate_or_bottleneck_confirms_nothing(double tps, string resource, string place)
    {
        (_realTps, _measured) = (tps, new Bottleneck(resource, place, 1));

        Assert.False(Confirm().Confirms);
        Assert.Equal(2, _live.Count);
    }

    [Fact]
    public void A_load_that_was_not_sustained_is_explained_by_its_rejections_and_by_a_machine_that_slowed_down()
    {
        LiveConfirmation runs = Confirm();
        runs = runs with { Steady = runs.Steady! with { IsSustained = false, RejectedShare = 0.12, KneeShare = 1.1 } };

        string text = ConfirmationWords.Of(runs, Reading.Experiment!, "Option B").Single(fact => fact.Name is "unconfirmed").Text;

        Assert.Contains("110 % of the highest load with these cores: they rejected 12 % of it. The machine", text,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_slice_keeps_the_limiting_container_and_runs_through_a_merge_of_its_store()
    {
        ConfirmingRun run = Confirm().Overload!;

        Container kept = Assert.Single(_live[0].Deployment.Containers, c => c.Role == NodeRole.Validator);
        Container stated = Reading.Experiment!.Deployment.Containers[0];
        Assert.Equal((stated.Nodes.Count, stated.Cores, stated.StateCache), (kept.Nodes.Count, kept.Cores, kept.StateCache));
        Assert.Equal(_live[0].Deployment.AllNodes.Count(), run.Nodes);
        Assert.False(run.HasYoungStore);
        Assert.True(run.Seconds * Knee >= 1.5 * StoreModel.Of(Reading.Experiment, stated).TransactionsPerMerge);
        Assert.InRange(run.Seconds * run.Slowdown, 60, 221);
    }

    [Fact]
    public void A_slice_keeps_the_nodes_without_which_its_simulation_would_commit_more()
    {
        _simulatedTps = design => design.Deployment.Nodes(NodeRole.Slim).Count() < 5 ? 1.1 * Knee : Knee;

        Assert.InRange(Confirm().Overload!.Nodes, 11, 25);
        Assert.Equal(5, _live[0].Deployment.Nodes(NodeRole.Slim).Count());
    }

    [Fact]
    public void A_whole_design_is_too_slow_to_reach_a_merge_and_says_so()
    {
        LiveConfirmation runs = Confirm(runsWhole: true);

        Assert.Equal(51, runs.Overload!.Nodes);
        Assert.Contains("The store becomes slower", ConfirmationWords.Of(runs, Reading.Experiment!, "").Last().Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public void Containers_that_share_the_limiting_work_all_stay_in_a_slice()
    {
        ExperimentDefinition slice = DesignSlice.Of(LimitedByCores(), isAlike: _ => true).Experiment;

        Assert.Equal(4, slice.Deployment.Containers.Count(c => c.Role == NodeRole.Business));
    }

    [Theory]
    [InlineData(7_400, new[] { 1, 0.8, 0.8 }, true)] // Failing too heavy a load says nothing.
    [InlineData(7_400, new[] { 1, 1.2, 1.2 }, true)] // Neither does passing too light a load.
    [InlineData(7_400, new[] { 1, 1.2, 1.4, 1.6 }, false)]
    [InlineData(7_400, new[] { 1, 0.94 }, true)]
    [InlineData(6_000, new[] { 1.0, 1 }, false)] // A fair failure gets no second chance.
    public void The_steady_run_is_repeated_only_if_a_change_of_speed_leaves_its_question_open(double tps, double[] speeds, bool confirms)
    {
        (_realTps, _speeds) = (tps, speeds);

        Assert.Equal(confirms, Confirm(LimitedByCores(), runsWhole: true).Confirms);
        Assert.Equal(speeds.Length, _live.Count);
    }

    [Fact]
    public void A_void_run_is_repeated_once_more_slowly_and_gives_no_figure()
    {
        _warnings = [new(Warning.Void, "The machine was the limit.") { NeedsLargerSlowdown = true }];

        Assert.Equal(new LiveConfirmation { Obstacle = "The run is void. The machine was the limit." }, Confirm());
        Assert.Equal([1.0, 2], _live.Select(run => run.Live.Slowdown / _live[0].Live.Slowdown));
    }

    [Fact]
    public void A_void_run_is_not_repeated_if_a_slower_one_would_be_void_too()
    {
        _warnings = [new(Warning.Void, "A budget is too small.")];

        Assert.Equal(new LiveConfirmation { Obstacle = "The run is void. A budget is too small." }, Confirm());
        Assert.Single(_live);
    }

    [Theory]
    [InlineData("disk", true)]
    [InlineData("cpu", false)]
    public void Without_control_groups_only_a_limit_that_does_not_need_them_is_confirmed(string resource, bool confirms)
    {
        _warnings = [new(Warning.NoBudgets, "Run as root.")];
        _projected = _measured = _measured with { Resource = resource };

        Assert.Equal(confirms, Confirm().Confirms);
    }

    RunResult ILedgerWorlds.Project(LoadedScenario scenario) => Run(scenario.Experiment, _simulatedTps(scenario.Experiment), _projected);

    RunResult ILedgerWorlds.Measure(LoadedScenario scenario)
    {
        double speed = _live.Count < _speeds.Length ? _speeds[_live.Count] : 1;
        _live.Add(scenario.Experiment);
        return Run(scenario.Experiment, _realTps * speed, _measured) with { Warnings = _warnings, MachineSpeed = new(speed, 1, 1, 0) };
    }

    private static RunResult Run(ExperimentDefinition experiment, double tpsMax, Bottleneck limit) => SampleResult.Result with
    {
        Bottleneck = limit,
        Throughput = SampleResult.Result.Throughput with
        {
            OfferedTps = experiment.Workload.PeakRate,
            CommittedTps = Math.Min(experiment.Workload.PeakRate, tpsMax / experiment.Live.Slowdown),
            Rejected = 0,
        },
    };

    private static LoadedScenario LimitedByCores()
    {
        string[] changes =
        [
            "costs=unknown-disk", "storage.state=memory", "workload.accounts.count=1K", "deployment.containers[1].cores=1",
            "deployment.containers[1].nodes=1",
        ];
        ScenarioReading reading = ScenarioReader.Read("option-b", changes);
        return new LoadedScenario("option-b", changes, reading.Experiment!, reading);
    }

    private LiveConfirmation Confirm(LoadedScenario? scenario = null, bool runsWhole = false) =>
        new KneeConfirmation(this, () => 1, _ => { }) { RunsWhole = runsWhole, Cores = 2 }
            .Confirm(scenario ?? new LoadedScenario("option-b", ["costs=unknown-disk"], Reading.Experiment!, Reading), Knee);
}
