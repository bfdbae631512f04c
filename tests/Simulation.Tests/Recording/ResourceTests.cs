using Aurigraph.Measurement;
using Aurigraph.Simulation.Tests.World;

namespace Aurigraph.Simulation.Tests.Recording;

/// <summary>Compares the use of resources over time with the figures of the whole run.</summary>
public sealed class ResourceTests
{
    private static readonly RunResult Result = Given.Result("""
        warmup: 1s
        duration: 6s
        drain: 2s
        deployment:
          containers:
            - { role: validator, count: 3, cores: 2, memory: 1GB }
            - { role: business, count: 2, cores: 2, memory: 1GB }
        network: lan-10g
        storage: { cache: 32MB, writeBuffer: 16MB, dataSize: 16MB }
        mempool: { maxTransactions: 300 }
        workload: { accounts: { count: 100K }, stages: [ { rate: 4K/s, for: rest } ] }
        faults: [ { at: 2s, crash: business-2, restartAfter: 1s }, { at: 4s, slow: leader, disk: 0.02, for: 1s } ]
        """);

    [Fact]
    public void Each_container_has_a_row_for_every_second_of_the_run()
    {
        Assert.Equal(Result.Containers.Select(c => c.Id), Result.Resources.Select(r => r.Container));
        Assert.All(Result.Resources, series =>
        {
            Assert.Equal(Result.Timeline.Select(r => r.Second), series.Rows.Select(r => r.Second));
            Assert.Equal(Result.Wall.VirtualSeconds!.Value, series.Rows.Sum(r => r.Seconds), 6);
        });
    }

    [Fact]
    public void Shares_over_the_window_agree_with_those_of_the_containers()
    {
        foreach ((ContainerFigures container, ResourceSeries series) in Result.Containers.Zip(Result.Resources))
        {
            ResourceRow[] window = [.. series.Rows.Where(r => r.Second is >= 1 and < 7)];
            // The last row includes the drain.
            Assert.Equal(container.CpuUtilisation, window.Average(r => r.Cpu), tolerance: 0.0005 + ((window[^1].Seconds - 1) / 6));
            Assert.Equal(container.DiskUtilisation, window.Average(r => r.Disk), tolerance: 0.0005);
            Assert.Equal(container.EgressUtilisation, window.Average(r => r.Egress), tolerance: 0.0005);
            Assert.Equal(container.IngressUtilisation, window.Average(r => r.Ingress), tolerance: 0.0005);
            Assert.Equal(container.MemoryPeak, series.Rows.Max(r => r.Memory.Total));
        }
    }

    [Fact]
    public void Transactions_of_all_rows_add_up_to_the_counts_of_the_run()
    {
        ResourceRow[] rows = [.. Result.Resources.SelectMany(r => r.Rows)];

        Assert.Equal(Result.Throughput.Final, rows.Sum(r => r.Final));
        Assert.Equal(Result.Throughput.Rejections.GetValueOrDefault("overloaded"), rows.Sum(r => r.Rejections.Overloaded));
        Assert.Equal(Result.Throughput.Rejections.GetValueOrDefault("unreachable"), rows.Sum(r => r.Rejections.Unreachable));
        Assert.True(rows.Sum(r => r.Rejections.Overloaded) > 0 && rows.Sum(r => r.Rejections.Unreachable) > 0);
        Assert.Equal(Result.Throughput.InFlight, Result.Resources.Sum(r => r.Rows[^1].Backlog));
    }
}
