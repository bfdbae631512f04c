using System.Collections.Concurrent;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Archives;

/// <summary>The retention is 30 days. The archive has entries 1 to 30 in ten segments.</summary>
public sealed class ArchiveRetentionTests : IDisposable
{
    private readonly GivenArchive _archive = new();
    private readonly Clocks _time = new();
    private readonly ConcurrentQueue<string> _log = new();

    private string Confirmation => Path.Combine(_archive.Folder, "trust-file-times");

    public void Dispose() => _archive.Dispose();

    [Theory]
    [InlineData(31, "forward")]
    [InlineData(-31, "back")]
    public async Task A_step_of_the_clock_deletes_nothing_and_is_logged(int days, string direction)
    {
        await _archive.WriteAsync(1, 30);
        await using NodeStorage storage = _archive.Open(_time);
        ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
        ArchiveRetention retention = RetentionOf(feed);
        await retention.LookAsync();

        _time.Now += TimeSpan.FromDays(days);
        await retention.LookAsync();
        await retention.LookAsync();

        Assert.Equal(0, feed.Expired);
        Assert.Contains($"clock has jumped {direction}", Assert.Single(_log), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(400, 0, true)] // The clock is ahead at the start.
    [InlineData(400, 0, false)]
    [InlineData(-400, 0, true)]
    [InlineData(0, 400, true)] // The files are from the future.
    [InlineData(0, 400, false)]
    [InlineData(0, -400, true)] // They were written with a clock that was behind.
    [InlineData(0, -400, false)]
    public async Task Segments_go_after_the_running_time_of_the_retention_whatever_clock_and_files_say(
        int clockDays, int fileDays, bool hasCatalog)
    {
        await _archive.WriteAsync(1, 30);
        for (int segment = 1; segment <= 10; segment++)
            File.SetLastWriteTimeUtc(_archive.SegmentAt(segment), _time.Now.UtcDateTime.AddDays(fileDays));
        if (!hasCatalog)
            File.Delete(_archive.Catalog);
        _time.Now += TimeSpan.FromDays(clockDays);

        Assert.Equal(0, await RunAsync(days: 15));
        Assert.Equal(0, await RunAsync(days: 14));
        Assert.Equal(27, await RunAsync(days: 2));
        Assert.Equal(["the retention deletes segments 1 to 9 of the archive, with entries 1 to 27"], _log.Skip(hasCatalog ? 0 : 1));
        Assert.Empty(_archive.Verify().Damage);
    }

    [Theory]
    [InlineData("missing")]
    [InlineData("damaged")]
    [InlineData("outdated")]
    public async Task Segments_of_unknown_age_stay_for_a_whole_retention_however_old_their_files_look(string catalog)
    {
        await _archive.WriteAsync(1, 6);
        byte[] outdated = await File.ReadAllBytesAsync(_archive.Catalog);
        await _archive.WriteAsync(7, 30);
        File.Delete(_archive.Catalog);
        if (catalog != "missing")
            await File.WriteAllBytesAsync(_archive.Catalog, catalog == "outdated" ? outdated : outdated[..40]);
        for (int segment = 1; segment <= 9; segment++)
            File.SetLastWriteTimeUtc(_archive.SegmentAt(segment), _time.Now.UtcDateTime.AddDays(-400));

        Assert.Equal(0, await RunAsync(days: 29));
        Assert.Contains("`archive/trust-file-times`", Assert.Single(_log), StringComparison.Ordinal);
        Assert.Equal(27, await RunAsync(days: 2));
    }

    [Fact]
    public async Task Ages_that_an_earlier_release_may_have_guessed_delete_nothing()
    {
        await _archive.WriteAsync(1, 30);
        await RunAsync(days: 29);
        // In release 0.4.0, the checksum follows right after the spans.
        byte[] content = (await File.ReadAllBytesAsync(_archive.Catalog))[..^8];
        await File.WriteAllBytesAsync(_archive.Catalog, [.. content, .. BitConverter.GetBytes(Crc32C.Of(content))]);

        Assert.Equal(0, await RunAsync(days: 29));
        Assert.Contains("`archive/trust-file-times`", Assert.Single(_log), StringComparison.Ordinal);
        Assert.Equal(27, await RunAsync(days: 2));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task Confirmed_file_times_give_an_archive_the_ages_that_it_had_at_its_last_write(int startsBefore)
    {
        await _archive.WriteAsync(1, 30);
        File.Delete(_archive.Catalog);
        for (int start = 0; start < startsBefore; start++)
            await RunAsync(days: 0);
        for (int segment = 1; segment <= 10; segment++)
            File.SetLastWriteTimeUtc(_archive.SegmentAt(segment), _time.Now.UtcDateTime.AddDays(-100 + (3 * segment)));
        await File.WriteAllTextAsync(Confirmation, "");

        Assert.Equal(0, await RunAsync(days: 2));
        Assert.False(File.Exists(Confirmation));
        Assert.Equal(6, await RunAsync(days: 5));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Starts_that_were_cut_short_under_a_wrong_clock_make_no_segment_older(bool hasCatalog)
    {
        await _archive.WriteAsync(1, 30);
        byte[] catalog = File.ReadAllBytes(_archive.Catalog);
        _time.Now += TimeSpan.FromDays(400);
        for (int segment = 11; segment <= 13; segment++)
            await RunAsync(days: 0);
        for (int segment = 11; segment <= 13; segment++)
            File.SetLastWriteTimeUtc(_archive.SegmentAt(segment), _time.Now.UtcDateTime);
        File.Delete(_archive.Catalog);
        if (hasCatalog)
            File.WriteAllBytes(_archive.Catalog, catalog);

        Assert.Equal(0, await RunAsync(days: 2));
    }

    [Fact]
    public async Task A_reader_and_a_writer_go_on_while_the_oldest_segments_are_deleted()
    {
        await using (NodeStorage storage = _archive.Open(_time))
        {
            ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
            ArchiveRetention retention = RetentionOf(feed);
            ArchiveReader reader = feed.ReadFrom(0);
            for (int first = 1; first < 100; first += 10)
            {
                _archive.Write(feed, first, first + 9);
                _time.Run(TimeSpan.FromDays(10));
                await retention.LookAsync();
                Assert.Equal(GivenArchive.Indexes(first, first + 9), GivenArchive.Read(reader));
            }
        }
        (long[] indexes, string gaps) = await _archive.ReadAsync();
        Assert.Equal(GivenArchive.Indexes(70, 100), indexes);
        Assert.Empty(gaps);
    }

    [Fact]
    public void Ages_take_little_room_and_are_never_too_high_nor_much_too_low()
    {
        const int Looks = 10_000;
        SegmentAges ages = SegmentAges.None;
        for (int segment = 1; segment <= Looks; segment++)
            ages = ages.After(TimeSpan.FromSeconds(1), 1, segment);

        Assert.InRange(ages.Marks.Count, 100, 1_000);
        Assert.All(GivenArchive.Indexes(1, 99), hundreds =>
            Assert.InRange(Looks - ages.LastOf(TimeSpan.FromSeconds(100 * hundreds)), 100 * hundreds, 101 * hundreds));
    }

    private ArchiveRetention RetentionOf(ArchiveFeed feed) =>
        new(feed, Duration.FromSeconds(30 * 86_400), () => long.MaxValue, _time)
        {
            Deleting = deletion => _log.Enqueue($"the retention deletes {deletion}"),
            Warn = _log.Enqueue,
        };

    /// <summary>Runs the node for some days, and returns the last deleted index.</summary>
    private async Task<long> RunAsync(int days)
    {
        await using NodeStorage storage = _archive.Open(_time);
        ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
        ArchiveRetention retention = RetentionOf(feed);
        await retention.LookAsync();
        _time.Run(TimeSpan.FromDays(days));
        await retention.LookAsync();
        return feed.Expired;
    }

    private sealed class Clocks : TimeProvider
    {
        private long _ticks;

        public DateTimeOffset Now { get; set; } = DateTimeOffset.UtcNow;

        public override long TimestampFrequency => TimeSpan.TicksPerSecond;

        public void Run(TimeSpan time) => (_ticks, Now) = (_ticks + time.Ticks, Now + time);

        public override DateTimeOffset GetUtcNow() => Now;

        public override long GetTimestamp() => _ticks;
    }
}
