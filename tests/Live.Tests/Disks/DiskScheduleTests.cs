using Aurigraph.Experiment;
using Aurigraph.Live.Disks;
using Aurigraph.Live.Network.Shaping;
using Aurigraph.Storage.Faults;
using Aurigraph.Units;

namespace Aurigraph.Live.Tests.Disks;

/// <summary>The disk reads a block, or writes 1,000 bytes, in 1 ms. A read has a latency of 2 ms, and a sync takes 5 ms.</summary>
public sealed class DiskScheduleTests
{
    private static readonly DiskModel Speed =
        new(new Bandwidth(1e6), new Bandwidth(1e9), 1_000, 32, Duration.FromMilliseconds(2), Duration.FromMilliseconds(5));

    private readonly LineTable _table = new(100, file: null);

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    public void One_reader_waits_for_the_latency_and_many_wait_for_the_rate(int slowdown)
    {
        double[] ends = [.. Enumerable.Range(0, 4).Select(_ => Disk(slowdown).ReadBlocks(At(0), 10, 40_000).Milliseconds / slowdown)];

        Assert.Equal([20.0, 20, 30, 40], ends);
    }

    [Fact]
    public void Reads_and_writes_share_the_time_of_the_disk()
    {
        Disk().Transfer(At(0), read: 0, written: 100_000);
        Disk().Sync(At(0), 15_000);

        Assert.Equal(At(130), Disk().ReadBlocks(At(0), 10, 40_000));
    }

    [Fact]
    public void A_sync_waits_for_one_turn_of_a_long_read_and_shares_its_time_with_the_syncs_beside_it()
    {
        Disk().ReadBlocks(At(0), 640, 10 * Granularity.DiskChunkBytes);

        Assert.Equal(At(64 + 1 + 5), Disk().Sync(At(10), 1_000));
        Assert.Equal(At(64 + 2 + 5), Disk().Sync(At(20), 1_000));
        Assert.Equal(At(71 + 64 + 1 + 5), Disk().Sync(At(66), 1_000));
    }

    [Fact]
    public void Idle_time_is_not_saved_up_and_booked_time_counts_when_it_has_passed()
    {
        Disk().Sync(At(0), 5_000);

        Assert.Equal(At(1_010), Disk().Sync(At(1_000), 5_000));
        Assert.Equal((14, 20), (Disk().BusyUntil(At(1_004)).Milliseconds, Disk().BusyUntil(At(2_000)).Milliseconds));
    }

    [Fact]
    public void Requests_that_wait_for_the_real_disk_together_count_once()
    {
        Disk().NoteOverrun(At(0), At(10));
        Disk().NoteOverrun(At(5), At(12));

        Assert.Equal(12, Disk().Overrun.Milliseconds);
    }

    [Fact]
    public void A_real_disk_is_busy_while_lookups_wait_for_it()
    {
        var gate = new DiskGate();
        var busy = new DiskBusyTime(gate);
        gate.AddReader(() => 900);
        gate.AddReader(() => 800);

        Assert.Equal(900, busy.Read(syncing: 100));
        Assert.Equal(950, busy.Read(syncing: 150));
    }

    private static VirtualTime At(int milliseconds) => VirtualTime.Zero + Duration.FromMilliseconds(milliseconds);

    /// <summary>Each call stands for another process.</summary>
    private DiskSchedule Disk(int slowdown = 1) => new(_table, 1, new StatedDisk("host", Speed, []), slowdown);
}
