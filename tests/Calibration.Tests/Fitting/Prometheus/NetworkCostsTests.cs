using Aurigraph.Calibration.Fitting.Prometheus;
using Aurigraph.Calibration.Monitoring;
using Aurigraph.Measurement;
using Aurigraph.Measurement.Learning;

namespace Aurigraph.Calibration.Tests.Fitting.Prometheus;

[Trait("Category", "slow")]
public sealed class NetworkCostsTests : IDisposable
{
    private static readonly int[] Loads = [300, 0, 1200, 80, 600, 900];

    private readonly KnownNetwork _network = new();

    [Fact]
    public void Costs_from_a_varying_load_project_a_larger_network_at_twice_the_load()
    {
        (LearnedNetwork learned, string table) = Fit(_network.History(Loads));
        Assert.True(learned.IsWellDescribed, string.Join(", ", learned.Errors));
        Assert.Equal(["tps", "finality", "cpu", "memory"], learned.Errors.Select(error => error.Figure));
        Assert.Contains(learned.Open, text => text.Contains("`messagePerByte`") && text.Contains("All transactions had one size"));
        string[] five = ["deployment.containers[0].count=5"];
        RunResult real = _network.Run(KnownNetwork.TrueCosts, 2400, five), projected = _network.Run(_network.Save(table), 2400, five);
        Assert.InRange(projected.Containers.Sum(c => c.CpuUtilisation) / real.Containers.Sum(c => c.CpuUtilisation), 0.9, 1.1);
        Assert.InRange((projected.Finality.P50 / real.Finality.P50)!.Value, 0.8, 1.2);
    }

    [Fact]
    public void One_constant_load_cannot_separate_the_costs_and_the_intervals_hold_the_truth()
    {
        LearnedNetwork learned = Fit(_network.History(500, 500, 500)).Learned;
        Assert.Contains("cannot separate the costs", learned.Open[0]);
        Assert.All(KnownNetwork.Truth, truth =>
        {
            LearnedCost cost = learned.Costs.Single(c => c.Key == truth.Key);
            Assert.False(cost.IsDetermined);
            Assert.InRange(truth.Value, cost.Low, cost.High);
        });
    }

    [Fact]
    public void A_restart_and_a_gap_change_no_cost_by_more_than_five_percent()
    {
        NetworkHistory whole = _network.History(Loads);
        HistoryStep Damaged(HistoryStep step, int i) => step with
        {
            IsSteady = i is not (9 or 10 or 17 or 18),
            Containers = [.. step.Containers.Select((c, k) => k == 2 && i >= 10
                ? c with { Cores = c.Cores * 1.5, MemoryBytes = 40e6, Uptime = TimeSpan.FromSeconds(15 * (i - 9)) } : c)],
        };
        Assert.All(Fit(whole).Learned.Costs.Zip(Fit(whole with { Steps = [.. whole.Steps.Select(Damaged)] }).Learned.Costs), pair =>
            Assert.True(Math.Abs(pair.Second.Value - pair.First.Value) <= 0.05 * pair.First.Value, $"{pair}"));
    }

    [Fact]
    public void Held_out_steps_do_not_reach_their_projection_and_large_errors_are_admitted()
    {
        NetworkHistory usual = _network.History(Loads);
        (LearnedNetwork before, string passed) = Fit(usual);
        (LearnedNetwork after, string failed) = Fit(usual with
        {
            Steps = [.. usual.Steps.Select(step => step.End <= before.FittedUntil ? step
                : step with { FinalityMs = 50, Containers = [.. step.Containers.Select(c => c with { Cores = 2 * c.Cores })] })],
        });
        Assert.Null(FailedCheck(passed));
        Assert.StartsWith("projected finality is off by 9", FailedCheck(failed));
        Assert.Equal(before.Steps.Select(step => step.Projected), after.Steps.Select(step => step.Projected));
        Assert.Equal(["finality", "cpu"], after.Errors.Where(error => error.IsLarge).Select(error => error.Figure));
    }

    [Fact]
    public void A_host_that_is_busy_during_a_high_load_is_named_and_not_taken_for_a_cost_of_transactions()
    {
        NetworkHistory quiet = _network.History([.. Loads, 1200]);
        HistoryStep Slowed(HistoryStep step, int i) => i is < 8 or > 11 ? step
            : step with { SyncMs = 3 * step.SyncMs, Containers = [.. step.Containers.Select(c => c with { Cores = 1.6 * c.Cores })] };
        LearnedNetwork before = Fit(quiet).Learned, after = Fit(quiet with { Steps = [.. quiet.Steps.Select(Slowed)] }).Learned;
        Assert.InRange(after.Costs.Single(IsRequest).Value / before.Costs.Single(IsRequest).Value, 0.95, 1.05);
        Assert.Contains(after.Open, text => text.StartsWith("In 4 of 28 steps, syncs were much slower", StringComparison.Ordinal));
        Assert.DoesNotContain(before.Open, text => text.Contains("busy host"));

        static bool IsRequest(LearnedCost cost) => cost.Key == "requestPerTransaction";
    }

    [Fact]
    public void A_host_that_is_mostly_busy_is_not_described_by_its_best_moments()
    {
        NetworkHistory quiet = _network.History(300, 900, 300, 900, 300, 900);
        HistoryStep Slowed(HistoryStep step, int i) => i % 4 == 0 ? step
            : step with { SyncMs = 3 * step.SyncMs, Containers = [.. step.Containers.Select(c => c with { Cores = 1.6 * c.Cores })] };
        CheckedStep last = Fit(quiet with { Steps = [.. quiet.Steps.Select(Slowed)] }).Learned.Steps[^1];
        Assert.InRange((last.Projected.Cores / last.Measured.Cores)!.Value, 0.75, 1.1);
    }

    [Theory]
    [InlineData(1.03, false)]
    [InlineData(1.4, true)]
    public void The_delay_of_a_wake_up_leaves_its_guess_only_for_more_than_noise(double longer, bool leaves)
    {
        NetworkHistory history = _network.History(80, 300, 900);
        history = history with { Steps = [.. history.Steps.Select(step => step with { FinalityMs = longer * step.FinalityMs })] };
        LearnedCost delay = Fit(history).Learned.Costs.Single(cost => cost.Key == "wakeUpLatency");
        Assert.InRange(delay.Value, leaves ? 20e3 : 0, leaves ? 200e3 : 0);
        Assert.InRange(delay.Value, delay.Low, delay.High);
    }

    [Fact]
    public void A_timer_that_starts_with_admission_is_compared_with_the_rest_of_finality()
    {
        NetworkHistory history = _network.History(Loads);
        history = history with { Steps = [.. history.Steps.Select(step => step with { FinalityMs = null })] };
        LearnedNetwork whole = Fit(history).Learned, rest = Fit(history with { IsTimedFromAdmission = true }).Learned;
        Assert.All(whole.Steps.Zip(rest.Steps).Where(pair => pair.First.Measured.Tps > 0),
            pair => Assert.InRange((pair.Second.Projected.FinalityMs / pair.First.Projected.FinalityMs)!.Value, 0.4, 0.95));
    }

    [Fact]
    public void Messages_and_round_trips_that_the_scenario_does_not_explain_are_noted()
    {
        NetworkHistory history = _network.History(500);
        IReadOnlyList<string> Notes(double finalityMs) => Fit(history with
        {
            Steps = [.. history.Steps.Select(step => step with { Messages = 90_000, RoundTripMs = 20, FinalityMs = finalityMs })],
        }).Learned.Notes;
        Assert.Collection(Notes(25),
            note => Assert.Contains("Round trips took 20 ms", note), note => Assert.Contains("Nodes sent 90000 messages a second", note));
        Assert.DoesNotContain(Notes(2), note => note.Contains("Round trips"));
    }

    [Fact]
    public void A_history_without_steady_steps_is_refused()
    {
        NetworkHistory history = _network.History(0);
        Assert.Contains("choose a longer range",
            Assert.Throws<MonitoringException>(() => Fit(history with { Steps = [history.Steps[0]] })).Message);
    }

    [Fact]
    public void An_idle_network_gives_a_table_that_says_so() =>
        Assert.Contains("about 0 TPS", Fit(_network.History(0)).Learned.Open[0]);

    public void Dispose() => _network.Dispose();

    private string? FailedCheck(string table) => _network.Scenario($"costs={_network.Save(table)}").Experiment.Costs.FailedCheck;

    private NetworkCosts Fit(NetworkHistory history) =>
        NetworkCosts.Of(_network.Scenario(), history, "learned", null, CancellationToken.None);
}
