using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Xunit.Abstractions;
using static Aurigraph.Capacity.Tests.Horizons.LateFailures;

namespace Aurigraph.Capacity.Tests.Horizons;

/// <summary>A knee comes from probes of seconds. It must also hold for minutes, on every node.</summary>
[Trait("Category", "slow")]
public sealed class LastingKneeTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("slim disk")]
    [InlineData("business disk")]
    [InlineData("state on disk")]
    [InlineData("state in memory")]
    public async Task A_plain_run_of_five_minutes_carries_95_percent_of_the_knee_and_no_node_falls_behind(string limit)
    {
        ExperimentDefinition design = DesignOf(limit);
        var judge = new DesignJudge(
            new Search.SimulatedRunner(), new CapacitySettings(DefaultServiceLevel.Standard.Conditions, 1), design, new ProbeLog());
        double knee = (await judge.HighestAsync(CancellationToken.None)).Bracket.Sustained!.Value;

        (ExperimentDefinition steady, RunResult plain) = Run(design with { Seed = 7 }, 0.95 * knee, 300);

        output.WriteLine($"{limit}: knee {knee}, p95 {plain.Finality.P95} ms, lag at most {plain.Nodes.Max(n => n.LagMs.Max)} ms");
        Assert.Equal((0, 0), (plain.Throughput.Rejected, plain.Throughput.InFlight));
        Assert.InRange(plain.Finality.P95!.Value, 0, 200);
        Assert.All(plain.Steadiness!.Lags, lag => Assert.Null(lag.Restored));
        Assert.DoesNotContain(LagTrend.Of(steady, plain), lag => lag.IsSignificant);
    }

    private static ExperimentDefinition DesignOf(string limit) => limit switch
    {
        "slim disk" => Design(slim: ", host: slow", hosts: SlowHost("1MB/s")),
        "business disk" => Design(business: ", host: slow", hosts: SlowHost("10MB/s"), more: "storage: { writeBuffer: 8MB }"),
        "state on disk" => Design(more: "storage: { cache: 32MB }"),
        _ => Design(business: ", host: slow", hosts: SlowHost("10MB/s"), more: "storage: { state: memory }"),
    };

    private static string SlowHost(string bandwidth) => $"{{ id: slow, cores: 2, memory: 2GB, disk: {{ bandwidth: {bandwidth} }} }}";
}
