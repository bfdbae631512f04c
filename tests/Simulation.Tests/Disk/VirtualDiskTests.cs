using Aurigraph.Experiment;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Tests.Time;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Disk;

/// <summary>The disk of these tests needs 100 ns for a sync and 1 ns per byte.</summary>
public class VirtualDiskTests
{
    private readonly Kernel _kernel = new();
    private readonly List<string> _seen = [];

    [Fact]
    public void A_durable_write_takes_its_transfer_time_and_a_sync()
    {
        Write(Disk(), "a", 50);
        Run();
        Assert.Equal(["a@150"], _seen);
    }

    [Fact]
    public void Writes_that_queue_during_a_sync_share_the_next_sync()
    {
        VirtualDisk disk = Disk();
        Write(disk, "a", 50);
        Write(disk, "b", 10);
        At(120, () => Write(disk, "c", 20));
        Run();
        Assert.Equal(["a@150", "b@280", "c@280"], _seen);
        Assert.Equal(2, disk.Snapshot().Syncs);
        Assert.Equal(3, disk.Snapshot().Completed);
    }

    [Fact]
    public void A_writer_does_not_wait_for_the_large_writes_that_follow_it_in_its_group()
    {
        VirtualDisk disk = Disk();
        Write(disk, "a", 50);
        Write(disk, "b", 10, node: 1);
        Write(disk, "c", 5_000);
        Write(disk, "d", 2_000);
        Write(disk, "e", 10, node: 1);
        Run();
        // The second group begins at 150 with its sync. The two writes of node 0 are one request of that node.
        Assert.Equal(["a@150", "b@260", "c@7260", "d@7260", "e@7270"], _seen);
        Assert.Equal(2, disk.Snapshot().Syncs);
        disk.CheckConservation();
    }

    [Fact]
    public void Small_background_writes_share_a_turn_between_durable_writes()
    {
        VirtualDisk disk = Disk(chunk: 40);
        Callback? again = null;
        again = new Callback(() => disk.Write(0, 900, again!));
        disk.Write(0, 900, again);
        for (int i = 1; i <= 5; i++)
            disk.WriteBehind(1, 10, Noting($"{i}"));
        _kernel.RunUntil(new VirtualTime(3_000));
        Assert.Equal(["1@1040", "2@1040", "3@1040", "4@1040", "5@2050"], _seen);
    }

    [Fact]
    public void Without_group_commit_every_write_has_its_own_sync()
    {
        VirtualDisk disk = Disk(groupCommit: false);
        Write(disk, "a", 50);
        Write(disk, "b", 10);
        Write(disk, "c", 20);
        Run();
        Assert.Equal(["a@150", "b@260", "c@380"], _seen);
    }

    [Fact]
    public void Reads_and_background_writes_take_no_sync()
    {
        VirtualDisk disk = Disk();
        disk.Read(0, 30, Noting("read"));
        disk.WriteBehind(0, 20, Noting("behind"));
        Run();
        Assert.Equal(["read@30", "behind@50"], _seen);
        Assert.Equal(0, disk.Snapshot().Syncs);
        Assert.Equal(30, disk.Snapshot().BytesRead.Bytes);
        Assert.Equal(20, disk.Snapshot().BytesWritten.Bytes);
    }

    [Fact]
    public void A_durable_write_waits_for_at_most_one_chunk_of_a_read_and_of_a_background_write()
    {
        VirtualDisk disk = Disk(chunk: 40);
        disk.Read(0, 200, Noting("read"));
        disk.WriteBehind(0, 200, Noting("behind"));
        At(10, () => Write(disk, "durable", 10));
        Run();
        // Read 0-40, background 40-80, durable write 80-190, then the two alternate in steps of 40 for another 160 + 160.
        Assert.Equal("durable@190", _seen[0]);
        Assert.Equal(["read@470", "behind@510"], _seen[1..]);
    }

    [Fact]
    public void Continuous_durable_writes_starve_nothing()
    {
        VirtualDisk disk = Disk(chunk: 40);
        Callback? again = null;
        again = new Callback(() => disk.Write(0, 1, again!));
        disk.Write(0, 1, again);
        disk.Read(0, 80, Noting("read"));
        _kernel.RunUntil(new VirtualTime(1_000));
        Assert.Equal(["read@282"], _seen);
    }

    [Fact]
    public void Without_syncs_a_write_completes_immediately_and_still_loads_the_disk()
    {
        VirtualDisk disk = Disk(sync: SyncMode.None);
        Write(disk, "write", 50);
        disk.Read(0, 10, Noting("read"));
        Run();
        Assert.Equal(["write@0", "read@60"], _seen);
        Assert.Equal(50, disk.BytesWritten(0).Bytes);
    }

    [Fact]
    public void A_crash_drops_writes_that_are_not_durable_and_spares_other_nodes()
    {
        VirtualDisk disk = Disk();
        Write(disk, "durable", 50, node: 0);
        At(150, () =>
        {
            Write(disk, "lost under way", 50, node: 0);
            Write(disk, "lost waiting", 50, node: 0);
            Write(disk, "other", 10, node: 1);
            disk.Read(0, 10, Noting("lost read"));
        });
        At(200, () =>
        {
            disk.Cancel(0);
            Write(disk, "reborn", 10, node: 0);
        });
        Run();
        // The lost write occupies the disk until 300; the others share the next sync.
        Assert.Equal(["durable@150", "other@420", "reborn@420"], _seen);
        Assert.Equal(0, disk.Waiting);
    }

    [Fact]
    public void A_crash_drops_the_acknowledgement_of_a_write_without_sync()
    {
        VirtualDisk disk = Disk(sync: SyncMode.None);
        At(5, () =>
        {
            Write(disk, "lost", 50);
            disk.Cancel(0);
        });
        Run();
        Assert.Empty(_seen);
    }

    [Fact]
    public void Slowing_one_nodes_writes_does_not_slow_the_others()
    {
        VirtualDisk disk = Disk();
        disk.SetSpeed(0, 0.25);
        Write(disk, "slow", 20, node: 0);
        Write(disk, "fast", 30, node: 1);
        Run();
        Assert.Equal(["fast@250", "slow@480"], _seen);
    }

    [Fact]
    public void A_slow_nodes_throughput_falls_to_its_share()
    {
        VirtualDisk disk = Disk();
        disk.SetSpeed(0, 0.1);
        int done = 0;
        Callback? again = null;
        again = new Callback(() =>
        {
            done++;
            disk.Write(0, 0, again!);
        });
        disk.Write(0, 0, again);
        _kernel.RunUntil(new VirtualTime(1_000_000));
        Assert.Equal(1_000, done);
    }

    [Fact]
    public void Writes_complete_in_order_after_a_node_recovers_its_speed()
    {
        VirtualDisk disk = Disk();
        disk.SetSpeed(0, 0.1);
        Write(disk, "first", 0);
        At(150, () =>
        {
            disk.SetSpeed(0, 1);
            Write(disk, "second", 0);
        });
        Run();
        // Of the remaining 900 of the first write, 850 are left, and they now pass ten times as fast.
        Assert.Equal(["first@235", "second@335"], _seen);
    }

    [Fact]
    public void A_stalled_node_holds_up_no_other_and_continues_when_the_stall_ends()
    {
        VirtualDisk disk = Disk();
        disk.SetSpeed(0, 1e-9);
        Write(disk, "stalled", 0);
        disk.Read(0, 10, Noting("read"), latency: new Duration(500));
        At(200, () => Write(disk, "other", 0, node: 1));
        At(1_000, () => disk.SetSpeed(0, 1));
        Run();
        Assert.Equal(["other@300", "stalled@1100", "read@1500"], _seen);
        Assert.Equal(1_110, disk.Snapshot().Busy.Nanoseconds);
    }

    [Fact]
    public void Nodes_of_different_speeds_share_a_sync()
    {
        VirtualDisk disk = Disk();
        disk.SetSpeed(0, 0.5);
        Write(disk, "first", 0, node: 1);
        Write(disk, "slow", 0, node: 0);
        Write(disk, "fast", 0, node: 1);
        Run();
        Assert.Equal(["first@100", "fast@200", "slow@300"], _seen);
        Assert.Equal(2, disk.Snapshot().Syncs);
    }

    [Fact]
    public void A_crash_drops_a_slowed_write_in_progress()
    {
        VirtualDisk disk = Disk();
        disk.SetSpeed(0, 0.1);
        Write(disk, "lost", 0);
        At(150, () => disk.Cancel(0));
        Run();
        Assert.Empty(_seen);
    }

    [Fact]
    public void Usage_includes_a_partial_operation_at_the_edge_of_the_window()
    {
        VirtualDisk disk = Disk();
        Write(disk, "a", 100);
        Write(disk, "b", 100);
        DiskUsage? from = null;
        At(50, () => from = disk.Snapshot());
        _kernel.RunUntil(new VirtualTime(250));
        DiskUsage to = disk.Snapshot();
        Assert.Equal(1, to.UtilisationSince(from!));
        Assert.Equal(150 / 200.0, to.MeanWaitingSince(from!));
        Assert.Equal(100, to.BytesWritten.Bytes);
    }

    [Fact]
    public void An_unlimited_disk_without_sync_latency_completes_immediately()
    {
        var disk = new VirtualDisk(_kernel, new DiskSettings { Nodes = 1, SyncLatency = Duration.Zero, Bandwidth = Bandwidth.Unlimited });
        Write(disk, "a", 1_000_000);
        Run();
        Assert.Equal(["a@0"], _seen);
    }

    [Fact]
    public void Invalid_arguments_are_rejected()
    {
        VirtualDisk disk = Disk();
        Assert.Throws<ArgumentOutOfRangeException>(() => Write(disk, "a", -1));
        Assert.Throws<ArgumentOutOfRangeException>(() => Write(disk, "a", 1, node: 2));
        Assert.Throws<ArgumentOutOfRangeException>(() => disk.SetSpeed(0, 1.5));
        Assert.Throws<ArgumentException>(() => Disk(chunk: 0));
        Assert.Throws<ArgumentException>(() =>
            new VirtualDisk(_kernel, new DiskSettings { Nodes = 1, SyncLatency = Duration.Zero, Bandwidth = new Bandwidth(0) }));
    }

    [Fact]
    public void Read_latency_does_not_occupy_the_disk()
    {
        VirtualDisk disk = Disk();
        disk.Read(0, 30, Noting("slow"), latency: new Duration(500));
        disk.Read(0, 20, Noting("next"));
        disk.Read(0, 700, Noting("long"), latency: new Duration(500));
        Run();
        Assert.Equal(["next@50", "slow@500", "long@750"], _seen);
    }

    [Fact]
    public void The_latency_of_a_read_grows_on_a_slowed_node()
    {
        VirtualDisk disk = Disk();
        disk.SetSpeed(0, 0.5);
        disk.Read(0, 30, Noting("slowed"), latency: new Duration(500));
        disk.Read(1, 30, Noting("other"), latency: new Duration(500));
        Run();
        Assert.Equal(["other@500", "slowed@1000"], _seen);
    }

    [Fact]
    public void A_crash_drops_a_read_that_waits_for_its_latency()
    {
        VirtualDisk disk = Disk();
        disk.Read(0, 30, Noting("lost"), latency: new Duration(500));
        At(200, () => disk.Cancel(0));
        Run();
        Assert.Empty(_seen);
    }

    [Fact]
    public void A_background_read_takes_turns_with_background_writes_and_counts_as_a_read()
    {
        VirtualDisk disk = Disk();
        disk.WriteBehind(0, 2_500, Noting("write"));
        disk.ReadBehind(0, 1_600, Noting("read"));
        Run();
        Assert.Equal(["read@3600", "write@4100"], _seen);
        Assert.Equal((1_600, 2_500), (disk.Snapshot().BytesRead.Bytes, disk.Snapshot().BytesWritten.Bytes));
    }

    private VirtualDisk Disk(bool groupCommit = true, long chunk = 1_000, SyncMode sync = SyncMode.Batch) =>
        new(_kernel, new DiskSettings
        {
            Nodes = 2,
            SyncLatency = new Duration(100),
            Bandwidth = new Bandwidth(1e9),
            Sync = sync,
            Chunk = new ByteCount(chunk),
            GroupCommit = groupCommit,
        });

    private void Write(VirtualDisk disk, string name, long bytes, int node = 0) => disk.Write(node, bytes, Noting(name));

    private Callback Noting(string name) => new(() => _seen.Add($"{name}@{_kernel.Now.Nanoseconds}"));

    private void At(long time, Action action) => _kernel.PostAt(new VirtualTime(time), new Callback(action));

    private void Run() => _kernel.RunUntil(VirtualTime.Never);
}
