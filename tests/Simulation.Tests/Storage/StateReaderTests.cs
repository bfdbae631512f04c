using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Tests.Time;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Tests.Storage;

/// <summary>A transaction names two accounts. Half of them need a data block, and a quarter of an index block on top; a block has 4,096
/// bytes, which the disk transfers in 4,096 ns.</summary>
public sealed class StateReaderTests
{
    private readonly Kernel _kernel = new();
    private readonly List<string> _seen = [];

    [Fact]
    public void Fractions_of_blocks_carry_over_to_the_next_batch()
    {
        StateReader reader = Reader(GivenStore.Model);
        foreach (int entry in Enumerable.Range(1, 3))
            Look(reader, entry, 1);
        Assert.Equal(3, reader.Blocks);
        Look(reader, 4, 1);
        Assert.Equal(5, reader.Blocks);
        Assert.Equal((8, 4), (reader.Reads, reader.Hits));
    }

    [Fact]
    public void An_account_is_looked_up_once_until_the_checkpoint_with_its_change_is_durable()
    {
        StateReader reader = Reader(GivenStore.Model with { Touched = new TouchedAccounts(new AccountPopularity(1_000, 0)) });
        foreach (int entry in Enumerable.Range(1, 100))
            Look(reader, entry, 100);
        Assert.Equal(20_000, reader.Reads);
        Assert.Equal(1_000, reader.Lookups, tolerance: 5);

        reader.Release(10_000);
        Look(reader, 101, 500);
        Assert.Equal(1_000 + (1_000 * (1 - Math.Exp(-1))), reader.Lookups, tolerance: 5);
    }

    /// <summary>10 transactions: 12 blocks of 100 us each and 10 ns on a core, shared by two threads.</summary>
    [Fact]
    public void A_batch_is_ready_when_the_threads_have_read_its_accounts()
    {
        StateReader reader = Reader(GivenStore.Model with { ReadLatencyNs = 100_000 });
        Assert.False(Look(reader, 1, 10));
        Run();
        Assert.Equal(600_060, reader.Busy.Nanoseconds);
        Assert.Equal(["1@600060"], _seen);
    }

    [Fact]
    public void Groups_are_read_one_after_the_other()
    {
        StateReader reader = Reader(GivenStore.Model with { ReadLatencyNs = 100_000 });
        Look(reader, 1, 10);
        Look(reader, 2, 10);
        Run();
        // The threads read the second batch after the first: 13 blocks, because half a block carried over.
        Assert.Equal(["1@600060", "2@1250125"], _seen);
    }

    [Fact]
    public void A_slowed_disk_stretches_the_waits_for_blocks_but_not_the_work_on_cores()
    {
        VirtualDisk disk = GivenStore.Disk(_kernel);
        disk.SetSpeed(0, 0.1);
        StateReader reader = Reader(GivenStore.Model with { ReadLatencyNs = 100_000 }, disk);
        Look(reader, 1, 10);
        _kernel.PostAt(new VirtualTime(1_000_000), new Callback(() => Look(reader, 2, 8)));
        Run();
        // 12 and then 10 blocks of 1 ms and 10 ns each, shared by two threads.
        Assert.Equal(["1@6000060", "2@11000110"], _seen);
    }

    [Fact]
    public void Look_ups_from_before_a_crash_are_not_waited_for()
    {
        StateReader reader = Reader(GivenStore.Model with { ReadLatencyNs = 100_000 });
        Look(reader, 7, 8);
        reader.Forget();
        Assert.False(Look(reader, 3, 10));
        Run();
        Assert.Contains("3@600060", _seen);
    }

    [Fact]
    public void Accounts_in_memory_are_always_ready()
    {
        StateReader reader = Reader(GivenStore.Model with { ReadsPerTransaction = 0 });
        Assert.True(Look(reader, 1, 1_000));
        Assert.Equal(0, reader.Reads);
    }

    private StateReader Reader(StoreModel model, VirtualDisk? disk = null)
    {
        var cores = new CorePool(_kernel, new CorePoolSettings { Cores = 4, Quantum = Duration.FromSeconds(1), ProcessOfNode = [0] });
        return new StateReader(disk ?? GivenStore.Disk(_kernel), cores, 0, 0, new StoreShape(model));
    }

    private bool Look(StateReader reader, int entry, long transactions)
    {
        bool isAtHand = reader.LookUp(transactions, 1, new Callback(() => _seen.Add($"{entry}@{_kernel.Now.Nanoseconds}")));
        reader.Hold(transactions);
        return isAtHand;
    }

    private void Run() => _kernel.RunUntil(VirtualTime.Never);
}
