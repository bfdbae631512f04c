using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Tests.Time;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Storage;

/// <summary>A byte of debt takes 4 ns to read, 2 to merge and 4 to write; flushes slow down at 1,000 bytes of debt and stop at 2,000.</summary>
public sealed class CompactionTests
{
    private readonly Kernel _kernel = new();
    private readonly VirtualDisk _disk;
    private readonly CorePool _cores;
    private readonly Compaction _compaction;
    private readonly List<string> _seen = [];

    public CompactionTests()
    {
        _disk = GivenStore.Disk(_kernel);
        _cores = new CorePool(_kernel, new CorePoolSettings { Cores = 1, Quantum = Duration.FromSeconds(1), ProcessOfNode = [0] });
        _compaction = new Compaction(_disk, _cores, 0, 0, new StoreShape(GivenStore.Model));
    }

    [Fact]
    public void The_least_debt_shows_a_pause_between_two_samples()
    {
        _compaction.Add(500);
        _compaction.TakeLeastDebt();
        Run();
        _compaction.Add(700);

        Assert.Equal(0, _compaction.TakeLeastDebt());
        Assert.Equal(700, _compaction.TakeLeastDebt());
    }

    [Fact]
    public void Flushed_data_is_read_merged_and_written()
    {
        _compaction.Add(500);
        Run();
        Assert.Equal(0, _compaction.Debt);
        Assert.Equal(2_000, _compaction.Written);
        Assert.Equal((2_000, 2_000), (_disk.Snapshot().BytesRead.Bytes, _disk.Snapshot().BytesWritten.Bytes));
        Assert.Equal(1_000, _cores.Snapshot().Busy.Nanoseconds);
        Assert.Equal(5_000, _kernel.Now.Nanoseconds);
    }

    [Fact]
    public void Data_flushed_during_a_merge_is_merged_next()
    {
        _compaction.Add(500);
        _kernel.PostAt(new VirtualTime(1_000), new Callback(() => _compaction.Add(250)));
        Run();
        Assert.Equal(0, _compaction.Debt);
        Assert.Equal(7_500, _kernel.Now.Nanoseconds);
    }

    [Fact]
    public void A_flush_below_the_limit_starts_immediately()
    {
        _compaction.Add(600);
        Flush("a", 400);
        Assert.Equal(["a@0"], _seen);
    }

    [Fact]
    public void Between_the_limits_a_flush_waits_in_proportion_to_its_size()
    {
        // The debt consists of the piece being merged, 900, and the piece added afterwards.
        _compaction.Add(900);
        _compaction.Add(100);
        Flush("half", 500);
        Run();
        Assert.Equal(["half@9000"], _seen);
    }

    [Fact]
    public void At_the_upper_limit_the_store_accepts_data_as_fast_as_it_merges()
    {
        _compaction.Add(500);
        _compaction.Add(1_500);
        Flush("whole", 1_000);
        Run();
        // 500 are merged at 5,000; the other 500 of the requested 1,000 follow with the next piece of 1,500.
        Assert.Equal(["whole@20000"], _seen);
    }

    [Fact]
    public void A_flush_larger_than_the_limits_waits_until_the_debt_is_zero()
    {
        _compaction.Add(100);
        Flush("huge", 50_000);
        Run();
        Assert.Equal(["huge@1000"], _seen);
        Flush("again", 50_000);
        Assert.Equal(["huge@1000", "again@1000"], _seen);
    }

    [Fact]
    public void A_crash_loses_the_current_piece_and_keeps_the_debt()
    {
        _compaction.Add(500);
        Flush("held", 5_000);
        _kernel.PostAt(new VirtualTime(2_000), new Callback(() =>
        {
            _disk.Cancel(0);
            _cores.Cancel(0);
            _compaction.Stop();
        }));
        _kernel.PostAt(new VirtualTime(10_000), new Callback(_compaction.Resume));
        Run();
        Assert.Equal(0, _compaction.Debt);
        Assert.Equal(2_000, _compaction.Written);
        Assert.Equal(15_000, _kernel.Now.Nanoseconds);
        Assert.Empty(_seen);
    }

    [Fact]
    public void Replacing_the_state_clears_the_debt()
    {
        _compaction.Add(500);
        _compaction.Add(5_000);
        Flush("held", 5_000);
        _compaction.Forget();
        Assert.Equal(["held@0"], _seen);
        Run();
        Assert.Equal(0, _compaction.Debt);
        Assert.Equal(5_000, _kernel.Now.Nanoseconds);
    }

    [Fact]
    public void A_second_flush_while_one_is_delayed_breaks_an_invariant()
    {
        _compaction.Add(5_000);
        Flush("a", 1_000);
        Assert.Throws<InvalidOperationException>(() => Flush("b", 1_000));
    }

    private void Flush(string name, long bytes) =>
        _compaction.Admit(bytes, new Callback(() => _seen.Add($"{name}@{_kernel.Now.Nanoseconds}")));

    private void Run() => _kernel.RunUntil(VirtualTime.Never);
}
