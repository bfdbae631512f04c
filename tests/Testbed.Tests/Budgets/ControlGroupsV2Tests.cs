using Aurigraph.Testbed.Budgets;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Tests.Budgets;

/// <summary>Tests on a made-up delegated group that holds a shell (10) and the program (11).</summary>
public sealed class ControlGroupsV2Tests : IDisposable
{
    private static readonly ByteCount Memory = new(64_000_000);

    private readonly string _home = Directory.CreateTempSubdirectory("aurigraph-groups-").FullName;
    private readonly MadeUpGroupTree _tree;

    public ControlGroupsV2Tests()
    {
        _tree = new MadeUpGroupTree(_home);
        _tree.Create(_home);
        GroupFile.Write(_home, GroupFile.Controllers, "cpu memory pids\n");
        GroupFile.Write(_home, GroupFile.Processes, "10\n11\n");
    }

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Fact]
    public void The_processes_move_to_a_leaf_so_that_a_group_beside_it_gets_limits()
    {
        IControlGroup group = Make("two", Memory);
        group.Enter(78);

        Assert.Equal(("", "10 11", "78"), (Read("cgroup.procs"), Read("aurigraph-outside/cgroup.procs"), Read("two/cgroup.procs")));
        Assert.Equal(("150000 100000", "64000000", "0"), (Read("two/cpu.max"), Read("two/memory.max"), Read("two/memory.swap.max")));

        GroupFile.Write(_home, "two/cpu.stat", "usage_usec 9\nnr_throttled 2\nthrottled_usec 7000\n");
        GroupFile.Write(_home, "two/memory.events", "low 0\noom 1\noom_kill 1\noom_group_kill 0\n");
        Assert.Equal((7, 1), (group.ThrottledMs, group.MemoryKills));
    }

    [Fact]
    public void Threads_get_their_quotas_below_the_memory_limit_and_a_released_one_has_none()
    {
        IControlGroup group = Make("two", Memory);
        ThreadGroups threads = group.DivideIntoThreads();
        group.Enter(78);
        group.SetQuota(CpuQuota.OfGroup(12.0 / 40, slowdown: 40));
        threads.Limit(79, 1.0 / 40);
        threads.Share(80);
        threads.Release(81);

        Assert.Equal(("81", "max", "64000000"), (Read("two/cgroup.threads"), Read("two/cpu.max"), Read("two/memory.max")));
        Assert.Equal(("80", "30000 100000"), (Read("two/limited/cgroup.threads"), Read("two/limited/cpu.max")));
        Assert.Equal(("79", "4000 160000"), (Read("two/limited/79/cgroup.threads"), Read("two/limited/79/cpu.max")));

        GroupFile.Write(_home, "two/limited/cpu.stat", "throttled_usec 7000\n");
        Assert.Equal(7, group.ThrottledMs);

        threads.Lift();
        Assert.Equal("max", Read("two/limited/79/cpu.max"));

        _tree.End("78");
        group.Remove();
        AssertUnchanged();
    }

    [Fact]
    public void Limits_stay_until_the_last_run_ends_which_leaves_the_group_as_it_was()
    {
        IControlGroup first = Make("first", Memory), second = Make("second", Memory);

        first.Remove();
        Assert.Equal("cpu memory", Read(MadeUpGroupTree.Enabled));

        second.Remove();
        AssertUnchanged();
    }

    [Fact]
    public void A_group_without_a_memory_limit_limits_only_cores()
    {
        Assert.Null(Make("two", null).MemoryKills);
        Assert.Equal("cpu", Read(MadeUpGroupTree.Enabled));
    }

    [Fact]
    public void A_controller_that_is_not_delegated_is_named_before_anything_changes()
    {
        GroupFile.Write(_home, GroupFile.Controllers, "memory pids\n");

        IOException refusal = Assert.Throws<IOException>(() => Make("two", Memory));

        Assert.Contains("lacks the controller `cpu`", refusal.Message, StringComparison.Ordinal);
        AssertUnchanged();
    }

    [Theory]
    [InlineData("cgroup.procs")]
    [InlineData("cgroup.subtree_control")]
    [InlineData("memory.max")]
    public void A_refused_write_leaves_the_group_as_it_was(string file)
    {
        _tree.Refused = file;

        Assert.Throws<UnauthorizedAccessException>(() => Make("two", Memory));
        AssertUnchanged();
    }

    [Fact]
    public void A_process_may_end_while_it_is_moved()
    {
        _tree.Ending = "10";
        Make("two", Memory);
        Assert.Equal("11", Read("aurigraph-outside/cgroup.procs"));
    }

    [Fact]
    public void The_root_of_the_hierarchy_keeps_its_processes_and_its_controllers()
    {
        File.Delete(Path.Combine(_home, "cgroup.type"));

        Make("two", Memory).Remove();

        Assert.Equal(("10 11", "cpu memory"), (Read("cgroup.procs"), Read(MadeUpGroupTree.Enabled)));
        Assert.Empty(Directory.GetDirectories(_home));
    }

    private IControlGroup Make(string name, ByteCount? memory) => new ControlGroupsV2(_home, _tree).Make(name, 1.5, memory);

    private string Read(string file) => string.Join(' ', MadeUpGroupTree.Words(_home, file));

    private void AssertUnchanged()
    {
        Assert.Equal(("10 11", ""), (Read("cgroup.procs"), Read(MadeUpGroupTree.Enabled)));
        Assert.Empty(Directory.GetDirectories(_home));
    }
}
