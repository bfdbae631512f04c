using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Archives;

namespace Aurigraph.Storage.Tests.Archives;

public sealed class ArchiveCatalogTests : IDisposable
{
    private readonly GivenArchive _archive = new();

    public void Dispose() => _archive.Dispose();

    [Fact]
    public async Task A_start_reads_no_old_segment_and_leaves_their_damage_to_readers_and_verification()
    {
        await _archive.WriteAsync(1, 30);
        for (int segment = 1; segment <= 8; segment++)
            await File.WriteAllBytesAsync(_archive.SegmentAt(segment), new byte[4_096]);

        await using (NodeStorage storage = _archive.Open())
        {
            ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
            Assert.Equal(_archive.SegmentAt(1), Assert.Throws<CorruptStoreException>(feed.ReadFrom(1).Next).File);
        }
        Assert.Equal("archive", Assert.Single(_archive.Verify().Damage).Part);
    }

    [Fact]
    public async Task Zeros_in_place_of_a_record_are_not_taken_for_the_end_of_its_segment()
    {
        await _archive.WriteAsync(1, 30);
        byte[] bytes = await File.ReadAllBytesAsync(_archive.SegmentAt(4));
        bytes.AsSpan(64 + ((bytes.AsSpan().LastIndexOfAnyExcept((byte)0) + 8 - 64) / 8 * 8 / 3)).Clear();
        await File.WriteAllBytesAsync(_archive.SegmentAt(4), bytes);

        Assert.Equal(_archive.SegmentAt(4), (await Assert.ThrowsAsync<CorruptStoreException>(_archive.ReadAsync)).File);
    }

    [Fact]
    public async Task The_catalog_does_not_grow_with_the_segments()
    {
        await using NodeStorage storage = _archive.Open();
        ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
        _archive.Write(feed, 1, 10);
        long length = new FileInfo(_archive.Catalog).Length;

        _archive.Write(feed, 11, 200);

        Assert.Equal(length, new FileInfo(_archive.Catalog).Length);
    }

    [Fact]
    public async Task A_reader_begins_at_any_index_across_restarts_repeats_and_gaps()
    {
        await _archive.WriteAsync(1, 20);
        await _archive.WriteAsync(14, 31);
        await _archive.WriteAsync(32, 40);
        await _archive.WriteAsync(50, 70);
        await using NodeStorage storage = _archive.Open();
        ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
        long[] all = [.. GivenArchive.Indexes(1, 40), .. GivenArchive.Indexes(50, 70)];

        Assert.All(GivenArchive.Indexes(0, 71), from => Assert.Equal(all.Where(i => i >= from), GivenArchive.Read(feed.ReadFrom(from))));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    [InlineData(9)] // the last one of the catalog
    public async Task A_lost_segment_is_a_gap_until_it_is_back(int segment)
    {
        await _archive.WriteAsync(1, 30);
        File.Move(_archive.SegmentAt(segment), _archive.Catalog + ".aside");
        (int first, int last) = ((3 * segment) - 2, 3 * segment);

        for (int start = 0; start < 2; start++)
        {
            (long[] left, string gaps) = await _archive.ReadAsync();
            Assert.Equal(GivenArchive.Indexes(1, 30).Except(GivenArchive.Indexes(first, last)), left);
            Assert.Equal($"entries {first} to {last}", gaps);
        }
        File.Move(_archive.Catalog + ".aside", _archive.SegmentAt(segment));

        await AssertWholeAsync(30);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(40)]
    public async Task A_damaged_catalog_is_written_again(int length)
    {
        await _archive.WriteAsync(1, 30);
        await File.WriteAllBytesAsync(_archive.Catalog, (await File.ReadAllBytesAsync(_archive.Catalog))[..length]);

        await using (NodeStorage storage = _archive.Open())
            Assert.Equal(_archive.Catalog, Assert.Single(storage.RecoveryNotes).File);
        await using (NodeStorage storage = _archive.Open())
            Assert.Empty(storage.RecoveryNotes);
        await AssertWholeAsync(30);
    }

    [Theory]
    [InlineData(11, 31)]
    [InlineData(6, 14)] // The last segments were moved away, and their numbers are used again.
    public async Task Segments_that_a_release_without_catalogs_has_added_are_read(int firstNew, int firstIndex)
    {
        await _archive.WriteAsync(1, 30);
        byte[] catalog = await File.ReadAllBytesAsync(_archive.Catalog);
        for (int segment = firstNew; segment <= 10; segment++)
            File.Delete(_archive.SegmentAt(segment));
        await _archive.WriteAsync(firstIndex, 60);
        await File.WriteAllBytesAsync(_archive.Catalog, catalog);

        await AssertWholeAsync(60);
    }

    private async Task AssertWholeAsync(int last)
    {
        (long[] indexes, string gaps) = await _archive.ReadAsync();
        Assert.Equal(GivenArchive.Indexes(1, last), indexes);
        Assert.Empty(gaps);
    }
}
