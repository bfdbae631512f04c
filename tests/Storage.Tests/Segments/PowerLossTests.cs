using System.Text;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.Tests.Given;

namespace Aurigraph.Storage.Tests.Segments;

public sealed class PowerLossTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly WatchedDisk _disk;

    public PowerLossTests() => _disk = new WatchedDisk(_folder.Path);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false, 10)]
    [InlineData(true, 10)]
    [InlineData(true, 5_000_000)] // It gets a segment of its own, and is written again in pieces.
    public void Records_that_a_start_has_read_survive_although_their_sync_never_succeeded(bool fails, int length)
    {
        string doubtful = new('x', length);
        using (SegmentLog log = Open(new RecordCollector()))
        {
            Commit(log, "first");
            log.Append(RecordKind.Incarnation, Encoding.UTF8.GetBytes(doubtful));
            _disk.BreakNextSync(fails);
            Assert.Throws<IOException>(log.Commit);
        }
        using (SegmentLog log = Open(new RecordCollector()))
            Commit(log, "last");

        _disk.CutPower();

        Assert.Equal(["first", doubtful, "last"], Read());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_header_that_a_start_has_read_survives_although_its_sync_never_succeeded(bool fails)
    {
        _disk.BreakNextSync(fails);
        Assert.Throws<StoreFailedException>(() => Open(new RecordCollector()));
        _disk.BreakNextSync(fails);
        Assert.Throws<StoreFailedException>(() => Open(new RecordCollector()));
        using (SegmentLog log = Open(new RecordCollector()))
            Commit(log, "first");

        _disk.CutPower();

        Assert.Equal(["first"], Read());
    }

    [Fact]
    public void A_reused_file_is_written_only_under_a_durable_name()
    {
        using SegmentLog log = Open(new RecordCollector());
        FillAndRemoveTwice(log);

        Assert.Empty(_disk.WrittenWithoutName);
    }

    [Fact]
    public void A_segment_is_removed_only_when_the_removal_of_the_one_before_is_durable()
    {
        using SegmentLog log = Open(new RecordCollector());
        FillAndRemoveTwice(log);

        Assert.Equal(1, _disk.UnsyncedRemovalsMax);
    }

    [Fact]
    public void A_log_that_begins_anew_reuses_no_file_of_the_lost_one()
    {
        using (SegmentLog log = Open(new RecordCollector()))
            FillAndRemoveTwice(log);
        Array.ForEach(Directory.GetFiles(_folder.Path, "*.segment"), File.Delete);

        Assert.Empty(Read());
        Assert.Empty(Directory.GetFiles(_folder.Path, "*.spare"));
    }

    private static void FillAndRemoveTwice(SegmentLog log)
    {
        for (int round = 0; round < 2; round++)
        {
            for (int i = 0; i < 6; i++)
                Commit(log, new string('x', 900));
            log.RemoveBefore(log.LastSegment);
        }
    }

    private static void Commit(SegmentLog log, string payload)
    {
        log.Append(RecordKind.Incarnation, Encoding.UTF8.GetBytes(payload));
        log.Commit();
    }

    private SegmentLog Open(RecordCollector seen) =>
        SegmentLog.Open(_folder.Path, new SegmentLogSettings { SegmentBytes = 1_024, Watcher = _disk }, new StorageCounters(), seen, []);

    private List<string> Read()
    {
        var seen = new RecordCollector();
        using SegmentLog log = Open(seen);
        return seen.Payloads;
    }
}
