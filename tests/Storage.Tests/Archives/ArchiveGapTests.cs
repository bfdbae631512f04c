using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Machines;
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

    [Theory]
    [InlineData(0, 100, 1, 1)] // nothing is old enough
    [InlineData(1, 0, 1, 1)] // the export has not said how far it is
    [InlineData(1, 15, 2, 15)]
    [InlineData(1, 100, 20, 30)]
    public async Task A_retention_deletes_what_is_old_and_exported_and_leaves_no_gap(int daysLater, long needed, long least, long most)
    {
        await WriteAsync(_own, (1, 30));

        await ExpireAsync(_own, daysLater, needed);

        long first = Archived().Min();
        Assert.InRange(first, least, most);
        Assert.Equal(Indexes(1, 30).Where(index => index >= first), Archived());
        Assert.Empty(Verify().Damage);
    }

    [Fact]
    public async Task A_segment_that_is_lost_right_after_the_deleted_ones_is_a_gap()
    {
        await WriteAsync(_own, (1, 30));
        await ExpireAsync(_own, daysLater: 1, needed: 15);
        long first = Archived().Min();

        File.Delete(Directory.GetFiles(Path.Combine(_own.Path, "archive"), "*.segment").Min()!);

        Assert.Contains($"lacks entries {first} to", Assert.Single(Verify().Damage).Problem.What, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_archive_with_a_retention_fills_the_part_of_a_gap_that_it_still_has()
    {
        await WriteAsync(_other, (1, 30));
        await WriteAsync(_own, (26, 30));
        await ExpireAsync(_other, daysLater: 1, needed: 15);

        await FillAsync(partsMax: 100);

        Assert.InRange(Archived().Min(), 2, 15);
        Assert.Contains("lacks entries 1 to", Assert.Single(Verify().Damage).Problem.What, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_long_archive_keeps_few_files_open()
    {
        await WriteAsync(_own, (1, 300));
        await using NodeStorage storage = Open(_own);

        ArchiveReader reader = storage.FeedArchive(storage.RecoverState()).ReadFrom(0);
        Assert.All(Indexes(1, 300), index => Assert.Equal(index, reader.Next()?.Index));

        // An open file cannot be opened exclusively.
        string[] segments = [.. Directory.GetFiles(Path.Combine(_own.Path, "archive"), "*.segment").Order(StringComparer.Ordinal)];
        Assert.All(segments[..20], path => File.OpenHandle(path, share: FileShare.None).Dispose());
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
        StorageProvider.Open(LocalMachine.At(folder.Path), Settings, failure => throw failure, TimeProvider.System);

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
            {
                var durable = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                feed.Fill(excerpt.Take(bytesMax: 1), durable.SetResult);
                await durable.Task;
            }
        }
    }

    private static async Task ExpireAsync(TemporaryFolder folder, int daysLater, long needed)
    {
        await using NodeStorage storage = Open(folder);
        ArchiveFeed feed = storage.FeedArchive(storage.RecoverState());
        await feed.AgeAsync(() => TimeSpan.Zero);
        await feed.AgeAsync(() => TimeSpan.FromDays(daysLater));
        await feed.ExpireAsync(TimeSpan.FromHours(1), needed, _ => { });
    }
}
