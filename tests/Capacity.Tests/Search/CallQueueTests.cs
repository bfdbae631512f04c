using Aurigraph.Capacity.Search;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Tests.Search;

public sealed class CallQueueTests
{
    private const double Share = 0.0002;
    private const double Seconds = 0.4;

    private static readonly Workload Even = SampleRun.Network(1).Workload;

    [Theory]
    [InlineData(500, 0.2)]
    [InlineData(2_000, 0.5)]
    [InlineData(5_000, 1.0)]
    public void An_even_load_waits_as_Erlangs_formula_says(double tps, double limit) =>
        Assert.InRange(HeldUp(Even, tps, limit) / Erlang(tps, limit), 0.95, 1.05);

    [Fact]
    public void Long_bursts_count_with_their_own_rate()
    {
        Workload halfTheTime = Even with { Burst = new Burst(2, Duration.FromSeconds(600), Duration.FromSeconds(600)) };

        Assert.InRange(HeldUp(halfTheTime, 1_000, 0.5) / Erlang(2_000, 0.5), 0.95, 1.05);
    }

    [Fact]
    public void The_peak_of_a_trace_holds_up_more_than_an_even_load_but_less_than_a_lasting_peak() =>
        Assert.InRange(HeldUp(Even with { Trace = [1, 1, 4, 1, 1, 1] }, 1_500, 0.5), 1.2 * Erlang(1_500, 0.5), Erlang(4_000, 0.5));

    [Fact]
    public void A_second_execution_delays_a_node_by_one_more_call() =>
        Assert.InRange(HeldUp(Even, 2_000, 1.0, executions: 2) / Erlang(2_000, 1.0 - Seconds), 0.95, 1.05);

    [Fact]
    public void Each_kind_holds_up_its_own_share_of_the_time()
    {
        var queue = new CallQueue(Even, 100, [(0.001, 0.1), (0.0002, 1)]);

        Assert.Equal(0.01 + 0.02, queue.ShareHeldUp(0, executions: 1), tolerance: 0.001);
    }

    private static double HeldUp(Workload load, double tps, double limit, int executions = 1) =>
        new CallQueue(load, tps, [(Share, Seconds)]).ShareHeldUp(limit, executions);

    /// <summary>The chance of a wait above a limit in the M/D/1 queue (Erlang, 1909).</summary>
    private static double Erlang(double tps, double limit)
    {
        (double rate, double within, double factorial) = (tps * Share, 0, 1);
        for (int calls = 0; calls * Seconds <= limit; factorial *= ++calls)
        {
            double ahead = rate * ((calls * Seconds) - limit);
            within += Math.Pow(ahead, calls) / factorial * Math.Exp(-ahead);
        }
        return 1 - ((1 - (rate * Seconds)) * within);
    }
}
