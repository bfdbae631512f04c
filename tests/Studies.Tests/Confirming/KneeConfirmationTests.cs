using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Capacity.Live;
using Aurigraph.Reports.Tests;
using Aurigraph.Runs;
using Aurigraph.Scenarios;
using Aurigraph.Studies.Accuracy;
using Aurigraph.Studies.Confirming;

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
        _projected = _measured = _measured with { Resource = "cpu" };
        LiveConfirmation runs = Confirm();
        runs = runs with { Steady = runs.Steady! with { IsSustained = false, RejectedShare = 0.12, MachineSpeed = 0.8 } };

        string text = ConfirmationWords.Of(runs, Reading.Experiment!, "Option B").Single(fact => fact.Name is "unconfirmed").Text;

        Assert.Contains("they rejected 12 % of it. The machine had become 20 % slower", text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_void_run_is_repeated_once_more_slowly_and_gives_no_figure()
    {
        _warnings = [new(Warning.Void, "The machine was the limit.")];

        Assert.Equal(new LiveConfirmation { Obstacle = "The run is void. The machine was the limit." }, Confirm());
        Assert.Equal([1.0, 2], _live.Select(run => run.Live.Slowdown / _live[0].Live.Slowdown));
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

    RunResult ILedgerWorlds.Project(LoadedScenario scenario) => Run(scenario.Experiment, Knee, _projected);

    RunResult ILedgerWorlds.Measure(LoadedScenario scenario)
    {
        _live.Add(scenario.Experiment);
        return Run(scenario.Experiment, _realTps, _measured) with { Warnings = _warnings, MachineSpeed = new(1, 1, 1, 0) };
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

    private LiveConfirmation Confirm() =>
        new KneeConfirmation(this, () => 1, _ => { }).Confirm(new LoadedScenario("option-b", [], Reading.Experiment!, Reading), Knee);
}
