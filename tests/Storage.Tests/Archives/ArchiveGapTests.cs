using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Archives;

/// <summary>Entry N holds batch N, and the ledger's hash after it is N.</summary>
public sealed class ArchiveGapTests : IDisposable
{
    private static readonly NodeStorageSettings Settings = new()
    {
        Cluster = "net", Node = NodeId.Slim(1), SegmentSize = new ByteCount(8_192), Sync = Experiment.SyncMode.None, KeepsArchive = true,
    };

    private readonly TemporaryFolder _own = new();
    private readonly TemporaryFolder _other = new();
    private readonly Completions _answers = new();

    public void Dispose()
    {
        _own.Dispose();
        _other.Dispose();
    }

    [Theory]
    [InlineData("*")]
    [InlineData("*01.segment")]
    [InlineData("*03.segment")]
    [InlineData("*05.segment")] // the last one
    public async Task Lost_segments_are_a_gap_that_another_archive_fills_across_a_restart(string lost)
    {
        await WriteAsync(_other, (1, 30));
        await WriteAsync(_own, (1, 30));
        Array.ForEach(Directory.GetFiles(Path.Combine(_own.Path, "archive"), lost), File.Delete);
        long[] missing = [.. Indexes(1, 30).Except(Archived())];
        Assert.Equal($"the archive has a gap: it lacks entries {missing[0]} to {missing[^1]}", Assert.Single(Verify().Damage).Problem.What);

        await FillAsync(partsMax: 1);
        Assert.Matches($"lacks entr(y|ies) {missing[0] + 1}( |$)", Assert.Single(Verify().Damage).Problem.What);
        await FillAsync(partsMax: 100);

        Assert.Empty(Verify().Damage);
        Assert.Equal(Indexes(1, 30), Archived());
        await using NodeStorage storage = Open(_own);
        ArchiveReader reader = storage.FeedArchive(storage.RecoverState()).ReadFrom(0);
        Assert.All(Indexes(1, 30), index => Assert.Equal(index, reader.Next()?.Index));
        Assert.Null(reader.Next());
    }

    [Fact]
    public async Task An_archive_gives_only_what_leads_up_to_the_end_of_the_gap()
    {
        await WriteAsync(_other, (1, 5), (11, 30));
        await WriteAsync(_own, (1, 2), (21, 25), (41, 42));

        await FillAsync(partsMax: 100);

        Assert.EndsWith("2 gaps: it lacks entries 3 to 10, entries 26 to 40", Assert.Single(Verify().Damage).Problem.What);
        await using NodeStorage other = Open(_other);
        Assert.Null(other.FeedArchive(other.RecoverState()).ExcerptFor(12, 20, hashAfter: 999));
    }

    [Fact]
    public async Task An_archive_that_was_ahead_of_the_checkpoint_is_missed_up_to_its_end()
    {
        await WriteAsync(_own, (1, 20), (8, 12));
        Directory.Delete(Path.Combine(_own.Path, "archive"), recursive: true);

        Assert.EndsWith("a gap: it lacks entries 1 to 20", Assert.Single(Verify().Damage).Problem.What);
    }

    [Fact]
    public async Task Entries_that_were_archived_twice_leave_no_gap()
    {
        await WriteAsync(_own, (1, 20), (8, 12), (10, 25));

        Assert.Empty(Verify().Damage);
        Assert.Equal(Indexes(1, 25), Archived());
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(4, 1)]
    public async Task Entries_without_links_show_a_gap_by_the_numbers_of_their_batches(int sequence, int gaps)
    {
        await using NodeStorage storage = Open(_own);
        storage.Archive.Store(
            [GivenLog.BatchWithBody(1, 2, 1), GivenLog.BatchWithBody(1, 3, 2), GivenLog.BatchWithBody(2, 9, sequence)], 1, _answers, "done");
        _answers.Next();

        Assert.Equal(Enumerable.Repeat(new ArchiveGap(4, 8, null, null), gaps), storage.FeedArchive(LedgerState.Empty).FindGaps());
    }

    [Fact]
    public async Task A_new_folder_takes_over_an_archive_unless_it_is_of_another_history()
    {
        await WriteAsync(_other, (1, 3));
        Directory.Move(Path.Combine(_other.Path, "archive"), Path.Combine(_own.Path, "archive"));
        await using NodeStorage storage = Open(_own);
        ArchiveFeed feed = storage.FeedArchive(storage.RecoverState());

        feed.On(new Applied(Settings.Node, new LogIndex(3), null, false, 3));
        Assert.Throws<StorageException>(() => feed.On(new Applied(Settings.Node, new LogIndex(3), null, false, 999)));
    }

    private static IEnumerable<long> Indexes(int first, int last) => Enumerable.Range(first, last - first + 1).Select(i => (long)i);

    private static LedgerState StateAt(long index) => index == 0 ? LedgerState.Empty : new LedgerState(new LogIndex(index), (ulong)index, []);

    private static NodeStorage Open(TemporaryFolder folder) =>
        StorageProvider.Open(folder.Path, Settings, failure => throw failure, TimeProvider.System);

    private FolderVerdict Verify() => FolderVerification.Run(_own.Path, Settings, new AccountSettings(1, 1));

    private long[] Archived()
    {
        using var stopped = StoppedNode.Open(_own.Path, TimeProvider.System);
        return [.. stopped.Archived().Where(c => c.Body!.MatchesDigest).Select(c => c.Entry.Index.Value)];
    }

    /// <summary>Archives ranges of entries, with a snapshot before each, and ends with a checkpoint.</summary>
    private async Task WriteAsync(TemporaryFolder folder, params (int First, int Last)[] ranges)
    {
        await using NodeStorage storage = Open(folder);
        ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
        foreach ((int first, int last) in ranges)
        {
            feed.On(new SnapshotRestored(Settings.Node, StateAt(first - 1)));
            foreach (long index in Indexes(first, last))
            {
                feed.On(new Applied(Settings.Node, new LogIndex(index), null, false, (ulong)index));
                feed.Store([GivenLog.BatchWithBody(1, index, (int)index)], 1_000, _answers, "entry");
            }
        }
        feed.Checkpoint(StateAt(ranges[^1].Last), null, 1, _answers, "checkpoint");
    }

    /// <summary>Takes parts of one entry each.</summary>
    private async Task FillAsync(int partsMax)
    {
        await using NodeStorage own = Open(_own);
        await using NodeStorage other = Open(_other);
        ArchiveFeed feed = own.FeedArchive(own.RecoverState());
        foreach (ArchiveGap gap in feed.FindGaps())
        {
            ArchiveExcerpt? excerpt = other.FeedArchive(other.RecoverState()).ExcerptFor(gap.First, gap.Last, gap.HashAfter!.Value);
            for (int part = 0; part < partsMax && excerpt is { IsAtEnd: false }; part++)
                await feed.FillAsync(excerpt.Take(bytesMax: 1));
        }
    }
}
