using System.Diagnostics;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Tests.Budgets;

/// <summary>Tests version 1 of the cgroup interface on simulated folders, and the real one of this machine.</summary>
public sealed class ControlGroupsTests : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("aurigraph-groups-");

    public ControlGroupsTests()
    {
        _root.CreateSubdirectory("cpu");
        _root.CreateSubdirectory("memory");
    }

    /// <summary>Why control groups cannot be made here; null if they can.</summary>
    public static string? Obstacle
    {
        get
        {
            try
            {
                ControlGroups.Detect().Make($"aurigraph-test-{Environment.ProcessId}", 1, new ByteCount(100_000_000)).Remove();
                return null;
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                return $"Control groups cannot be made here: {problem.Message}";
            }
        }
    }

    public void Dispose() => _root.Delete(recursive: true);

    [Fact]
    public void Version_1_has_a_folder_for_each_controller()
    {
        IControlGroup group = new ControlGroupsV1(_root.FullName).Make("one", 0.4, new ByteCount(64_000_000));
        group.Enter(77);
        Assert.Equal("100000", Read("cpu/one/cpu.cfs_period_us"));
        Assert.Equal("40000", Read("cpu/one/cpu.cfs_quota_us"));
        Assert.Equal("64000000", Read("memory/one/memory.limit_in_bytes"));
        Assert.Equal(("77", "77"), (Read("cpu/one/cgroup.procs"), Read("memory/one/cgroup.procs")));

        Write("cpu/one/cpu.stat", "nr_periods 9\nnr_throttled 2\nthrottled_time 5000000\n");
        Write("memory/one/memory.oom_control", "oom_kill_disable 0\nunder_oom 0\noom_kill 3\n");
        Assert.Equal((5, 3), (group.ThrottledMs, group.MemoryKills));
    }

    [Fact]
    public void A_group_without_a_memory_limit_limits_only_cores()
    {
        IControlGroup one = new ControlGroupsV1(_root.FullName).Make("one", 2, null);
        Assert.False(Directory.Exists(Path.Combine(_root.FullName, "memory", "one")));
        Assert.Null(one.MemoryKills);
    }

    [Fact]
    public void Threads_get_their_quotas_within_the_group_and_a_released_one_leaves_it()
    {
        IControlGroup group = new ControlGroupsV1(_root.FullName).Make("one", 1, null);
        ThreadGroups threads = group.DivideIntoThreads();
        group.SetQuota(CpuQuota.OfGroup(2.0 / 100, slowdown: 100));
        threads.Limit(79, 1.0 / 100);
        threads.Share(80);
        threads.Release(81);

        Assert.Equal(("79", "80", "81"), (Read("cpu/one/79/tasks"), Read("cpu/one/tasks"), Read("cpu/tasks")));
        Assert.Equal(("20000", "1000000"), (Read("cpu/one/cpu.cfs_quota_us"), Read("cpu/one/cpu.cfs_period_us")));
        Assert.Equal(("4000", "400000"), (Read("cpu/one/79/cpu.cfs_quota_us"), Read("cpu/one/79/cpu.cfs_period_us")));
    }

    [Fact]
    public void A_quota_is_never_below_the_minimum_of_the_kernel()
    {
        new ControlGroupsV1(_root.FullName).Make("one", 0.001, null);
        Assert.Equal("1000", Read("cpu/one/cpu.cfs_quota_us"));
    }

    [Theory]
    [InlineData("cpu")]
    [InlineData("memory")]
    public void Nothing_is_created_without_a_hierarchy(string controller)
    {
        Directory.Delete(Path.Combine(_root.FullName, controller));
        Assert.Throws<IOException>(() => new ControlGroupsV1(_root.FullName).Make("one", 1, new ByteCount(64_000_000)));
        Assert.Single(_root.GetFileSystemInfos("*", SearchOption.AllDirectories));
    }

    [Requires(typeof(ControlGroupsTests))]
    public void A_process_of_this_machine_gets_no_more_than_its_budget()
    {
        IControlGroup group = ControlGroups.Detect().Make($"aurigraph-test-{Environment.ProcessId}-busy", 0.01, null);
        using Process busy = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", "while :; do :; done"]))!;
        try
        {
            group.Enter(busy.Id);
            Assert.True(SpinWait.SpinUntil(() => group.ThrottledMs > 100, Stuck.After),
                "the process was not throttled");
        }
        finally
        {
            busy.Kill();
            busy.WaitForExit();
            group.Remove();
        }
    }

    private string Read(string file) => File.ReadAllText(Path.Combine(_root.FullName, file));

    private void Write(string file, string text) => File.WriteAllText(Path.Combine(_root.FullName, file), text);
}
