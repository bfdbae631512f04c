using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Storage;
using Aurigraph.Simulation.Time;
using Aurigraph.Storage.Segments;

namespace Aurigraph.Simulation.Tests.Storage;

/// <summary>A body fills one block here, a segment has ten, and the disk reads one in a millisecond.</summary>
public sealed class LogReaderTests
{
    private const long Block = 1_000;

    private readonly Kernel _kernel = new();
    private LogReader _reader;
    private long _freeBlocks = 1_000;

    public LogReaderTests() => _reader = WrittenLog(cachesWrites: true);

    [Fact]
    public void A_synced_log_caches_only_what_was_read()
    {
        _reader = WrittenLog(cachesWrites: false);

        Assert.Equal([1, 1, 2], MillisecondsToRead(64, 64, 63));
    }

    [Fact]
    public void Only_bodies_before_the_cached_segments_come_from_the_disk() => Assert.Equal([0, 0, 1], MillisecondsToRead(64, 20, 19));

    [Fact]
    public void A_second_reader_waits_for_the_first_and_shares_its_read() => Assert.Equal([1, 1, 2, 2], MillisecondsToRead(0, 0, 1, 1));

    [Fact]
    public void The_cache_gives_way_when_the_processes_need_the_memory()
    {
        _freeBlocks = 3;
        Assert.Equal([0, 1, 2], MillisecondsToRead(62, 61, 63));
    }

    [Fact]
    public void A_crash_drops_the_reads_but_only_a_power_cut_drops_the_cache()
    {
        var dropped = new Completions(_kernel);
        _reader.Read([new LogExtent(64 * Block, Block)], dropped);
        _reader.Cancel();
        Assert.Equal([0], MillisecondsToRead(64));
        Assert.Empty(dropped.Milliseconds);
        _reader.ClearCache();
        Assert.Equal([1], MillisecondsToRead(64));
    }

    [Fact]
    public void The_model_caches_as_many_segments_as_a_real_log() =>
        Assert.Equal(LogReader.CachedSegments, new SegmentLogSettings().CachedSegments);

    private LogReader WrittenLog(bool cachesWrites)
    {
        var disk = new VirtualDisk(_kernel, new DiskSettings { Nodes = 1, SyncLatency = Duration.Zero, Bandwidth = new Bandwidth(1e6) });
        var cache = new LogCache(Block, () => _freeBlocks * Block);
        var reader = new LogReader(disk, 0, cache, 10 * Block, copyPerByteNs: 0) { CachesWrites = cachesWrites };
        for (int body = 0; body < 65; body++)
            reader.OnWritten(new LogExtent(body * Block, Block));
        return reader;
    }

    private List<int> MillisecondsToRead(params int[] bodies)
    {
        var done = new Completions(_kernel);
        foreach (int body in bodies)
            _reader.Read([new LogExtent(body * Block, Block)], done);
        _kernel.RunUntil(VirtualTime.Never);
        return done.Milliseconds;
    }

    private sealed class Completions(Kernel kernel) : IKernelEvent
    {
        public List<int> Milliseconds { get; } = [];

        public void Fire(long argument) => Milliseconds.Add((int)Math.Round(kernel.Now.Milliseconds));
    }
}
