using Aurigraph.Measurement;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Worlds.Tests.Recording;

public sealed class BottleneckRuleTests
{
    private static readonly ContainerFigures Idle = new()
    {
        Id = "a",
        Cores = 1,
        Nodes = 1,
        CpuUtilisation = 0,
        EgressUtilisation = 0,
        IngressUtilisation = 0,
        DiskUtilisation = 0,
        ThrottledMs = 0,
        MemoryLimit = 100,
        MemoryPeak = 80,
        Memory = new MemoryByAccount(0, 0, 0, 0, 0, 0, 80),
        MemoryKills = 0,
    };

    [Theory]
    [InlineData(0.005, 0, false, "none")]
    [InlineData(0.3, 0.5, false, "disk")]
    [InlineData(0.3, 0.6, false, "window")]
    [InlineData(0.7, 0.6, false, "disk")]
    [InlineData(0.005, 0, true, "memory")]
    [InlineData(0.8, 0, true, "memory")]
    [InlineData(0.3, 0.6, true, "window")]
    [InlineData(0.9, 1, true, "disk")]
    public void A_saturated_resource_comes_before_a_window_and_that_before_refused_memory(
        double disk, double window, bool refuses, string expected)
    {
        ContainerFigures[] containers = [Idle with { DiskUtilisation = disk }];
        Bottleneck found = BottleneckRule.Find(
            containers, BottleneckRule.Hardware([], containers), [new Bottleneck("window", "business-1", window)], refuses ? "a" : null);
        Assert.Equal(expected, found.Resource);
    }

    [Fact]
    public void A_container_that_was_killed_comes_before_a_saturated_resource()
    {
        ContainerFigures[] containers = [Idle with { CpuUtilisation = 1 }, Idle with { Id = "b", MemoryKills = 1, MemoryPeak = 120 }];
        Assert.Equal(new Bottleneck("memory", "b", 1), BottleneckRule.Find(containers, BottleneckRule.Hardware([], containers), [], null));
    }

    [Fact]
    public void Refused_memory_is_that_of_the_container_that_refused_even_if_another_is_fuller() =>
        Assert.Equal(new Bottleneck("memory", "a", 0.8), BottleneckRule.Find([Idle, Idle with { Id = "b", MemoryPeak = 99 }], [], [], "a"));

    [Fact]
    public void A_container_keeps_its_disk_if_the_run_has_no_figures_of_its_host() =>
        Assert.Contains(new Bottleneck("disk", "a", 0.5), BottleneckRule.Hardware([], [Idle with { Host = "h1", DiskUtilisation = 0.5 }]));
}
