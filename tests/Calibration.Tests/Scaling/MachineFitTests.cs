using Aurigraph.Calibration.Scaling;
using Aurigraph.Experiment;
using Aurigraph.Runs.Tests;
using Aurigraph.Scenarios;

namespace Aurigraph.Calibration.Tests.Scaling;

public sealed class MachineFitTests
{
    private static readonly ExperimentDefinition OptionB = ScenarioReader.Read("option-b", []).Experiment!;

    [Theory]
    [InlineData(9, 0.1, "an estimated 9 cores, and there are 2. Run a scale model with --slowdown 26,")]
    [InlineData(1, 3, "the disk syncs too slowly for its time-outs. Run a scale model with --slowdown 9,")]
    public void The_warning_names_the_cause_and_the_whole_factor(double cores, double disk, string expected) =>
        Assert.Contains(expected, new MachineFit(Slowdown: 2, cores, MachineCores: 2, disk).Overload!.Text, StringComparison.Ordinal);

    [Fact]
    public void A_run_that_fits_gets_no_warning() => Assert.Null(new MachineFit(1, Cores: 1.9, MachineCores: 2, DiskShare: 0.9).Overload);

    [Fact]
    public void Demand_falls_with_the_slowdown_and_rises_on_a_slower_machine()
    {
        MachineSample fast = LiveDemand.Reference;
        var slow = new MachineSample(fast.MessageNs * 2, fast.SyncCpuNs * 2, fast.SyncsPerSecond / 2);
        (LiveDemand full, LiveDemand model) = (new(OptionB), new(ScaleModel.Of(OptionB, 10)));

        Assert.Equal(2 * model.Cores(fast), model.Cores(slow), 1e-6);
        // Idle processes cost the same at any speed, and rarer work finds colder caches.
        Assert.InRange(model.Cores(fast) / full.Cores(fast), 0.1, 0.3);
        Assert.Equal(full.DiskShare(fast) / 5, model.DiskShare(slow), 1e-6);
    }

    [Fact]
    public void The_costs_and_the_machine_of_a_scenario_do_not_change_its_demand_on_this_one()
    {
        ExperimentDefinition elsewhere =
            ScenarioReader.Read("option-b", ["costs={ base: reference, messageConstant: 1ms }", "machine.coreSpeed=3"]).Experiment!;

        Assert.Equal(new LiveDemand(OptionB).Cores(LiveDemand.Reference), new LiveDemand(elsewhere).Cores(LiveDemand.Reference), 1e-6);
    }

    [Fact]
    public void Every_signature_scheme_has_a_demand_even_without_load() => Assert.All(Enum.GetValues<SignatureScheme>(), scheme =>
    {
        ExperimentDefinition idle = OptionB with
        {
            Crypto = OptionB.Crypto with { Scheme = scheme },
            Workload = OptionB.Workload with { Stages = [] },
        };
        Assert.InRange(new LiveDemand(idle).Cores(LiveDemand.Reference), 0.01, 10);
    });

    [Fact]
    public void A_sample_of_the_machine_leaves_nothing_behind()
    {
        using var folder = new ScenarioFolder();

        var fit = MachineFit.Of(OptionB, folder["results"]);

        Assert.True(fit is { Cores: > 0, DiskShare: > 0 });
        Assert.Empty(folder.Entries);
    }
}
