using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Scenarios;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Search;

public sealed class SteadyLoadTests
{
    private static readonly Duration Second = Duration.FromSeconds(1);
    private static readonly ExperimentDefinition Scenario = ScenarioReader.Read("option-b", []).Experiment!;

    [Fact]
    public void A_load_is_quiet_then_rises_then_holds_and_then_rests()
    {
        var load = new SteadyLoad(100, Warmup: Second * 4, Window: Second * 8) { Quiet = Second, Rise = Second * 2, Rest = Second };

        ExperimentDefinition run = load.On(Scenario);

        Assert.Equal((Second * 5, Second * 8), (run.Warmup, run.Duration));
        Assert.Equal([(0, 1, 0, 0), (1, 3, 0, 100), (3, 12, 100, 100), (12, 13, 0, 0)],
            run.Workload.Stages.Select(s => (s.Start.Seconds, s.End.Seconds, s.From.PerSecond, s.To.PerSecond)));
    }

    [Theory]
    [InlineData(SteadyClients.AsStated, true, true)]
    [InlineData(SteadyClients.Even, false, true)]
    [InlineData(SteadyClients.Plain, false, false)]
    public void Clients_keep_only_what_the_load_leaves_them(SteadyClients clients, bool bursts, bool retries)
    {
        Workload stated = Scenario.Workload with { Burst = new Burst(2, Second, Second), Retry = new RetryPolicy(Second, 3) };

        Workload kept = new SteadyLoad(100, Second, Second) { Clients = clients }.On(Scenario with { Workload = stated }).Workload;

        Assert.Equal((bursts, retries), (kept.Burst is not null, kept.Retry is not null));
    }
}
