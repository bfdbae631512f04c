using Akka.Actor;
using Aurigraph.Consensus.Log;
using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Experiment;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Crashes;

/// <summary>What a start makes of a log or an archive whose oldest segments are gone, or have come back.</summary>
public sealed class LostSegmentTests
{
    private static readonly NodeStorageSettings Settings = new()
    {
        Cluster = "net", Node = NodeId.Slim(1), SegmentSize = new ByteCount(4_096), Engine = StateEngine.Memory, KeepsArchive = true,
    };

    private readonly MemoryDisk _disk = new();

    [Fact]
    public void A_log_that_has_lost_the_segment_with_the_body_of_an_entry_is_refused()
    {
        Start(_disk).Log.AppendBody(GivenLog.Body(1), ActorRefs.Nobody, "body");
        Append(GivenLog.Batch(1, 1, 1));

        Segment.PathOf(NewProcess(_disk).At("/data/log"), 1).Delete();

        CorruptStoreException refusal = Assert.Throws<CorruptStoreException>(() => Start(_disk).RecoverState());
        Assert.Equal("the oldest segments of the log are missing, with the body of entry 1", refusal.What);
    }

    [Fact]
    public void A_log_need_not_have_the_body_of_a_batch_that_the_ledger_skips()
    {
        Start(_disk);
        Append(GivenLog.BatchWithBody(1, 1, 2), GivenLog.Batch(1, 2, 1));

        Assert.Equal(LogIndex.Zero, Start(_disk).RecoverState().Applied);
        Assert.False(Segment.PathOf(NewProcess(_disk).At("/data/log"), 1).IsFile);
    }

    [Fact]
    public async Task An_archive_knows_its_ages_whichever_deletions_of_its_retention_a_power_cut_undoes()
    {
        ArchiveFeed feed = Start(_disk).FeedArchive(LedgerState.Empty);
        Archive(feed, 1, 20);
        await feed.AgeAsync(() => TimeSpan.Zero);
        await feed.AgeAsync(() => TimeSpan.FromDays(2));

        await feed.ExpireAsync(TimeSpan.FromDays(1), long.MaxValue, _ => { });

        Assert.InRange(feed.Expired, 15, 19);
        Assert.All(Enumerable.Range(1, 50), seed =>
        {
            MemoryDisk copy = _disk.Fork();
            copy.CutPower(new SeededGenerator((ulong)seed));
            Assert.False(Start(copy).FeedArchive(LedgerState.Empty).HasUnknownAges);
        });
    }

    [Fact]
    public async Task An_archive_without_links_knows_its_ages_after_its_retention_has_deleted_a_part_of_it()
    {
        NodeStorage storage = Start(_disk);
        for (int index = 1; index <= 40; index++)
            storage.Archive.Store([GivenLog.BatchWithBody(1, index, index)], 1_000, ActorRefs.Nobody, "entry");
        ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
        await feed.AgeAsync(() => TimeSpan.Zero);
        await feed.AgeAsync(() => TimeSpan.FromDays(2));
        await feed.ExpireAsync(TimeSpan.FromDays(1), neededFrom: 15, _ => { });
        Assert.InRange(feed.Expired, 1, 14);

        feed = Start(_disk).FeedArchive(LedgerState.Empty);
        await feed.ExpireAsync(TimeSpan.FromDays(1), long.MaxValue, _ => { });

        Assert.False(feed.HasUnknownAges);
        Assert.InRange(feed.Expired, 30, 39);
    }

    [Fact]
    public async Task The_retention_hides_no_entry_that_an_archive_took_after_the_loss_of_its_newest_segment()
    {
        ArchiveFeed feed = Start(_disk).FeedArchive(LedgerState.Empty);
        Archive(feed, 1, 20);
        Start(_disk);
        NewProcess(_disk).At("/data/archive").Children(name => name.EndsWith(Segment.Extension, StringComparison.Ordinal))[^1].Delete();
        feed = Start(_disk).FeedArchive(new LedgerState(new LogIndex(20), 20, []));
        Archive(feed, 21, 21);
        await feed.AgeAsync(() => TimeSpan.Zero);
        await feed.AgeAsync(() => TimeSpan.FromDays(2));

        await feed.ExpireAsync(TimeSpan.FromDays(1), neededFrom: 20, _ => { });

        Assert.InRange(feed.Expired, 1, 19);
        Assert.Equal(21, feed.ReadFrom(21).Next()?.Index);
    }

    [Fact]
    public void A_start_that_cannot_remove_an_old_segment_leaves_no_file_open()
    {
        Start(_disk);
        CopyProcess process = NewProcess(_disk);
        ((ProcessFiles)process.Files).BeforeCall = (call, path) =>
        {
            if (call == FileCall.Rename && path.EndsWith(Segment.Extension, StringComparison.Ordinal))
                throw new IOException("No space left on device");
        };

        Assert.Throws<StoreFailedException>(() => StorageProvider.Open(process.At("/data"), Settings, _ => { }, process.Time));
        Assert.False(process.IsInUse);
    }

    private static void Archive(ArchiveFeed feed, int first, int last)
    {
        for (int index = first; index <= last; index++)
        {
            feed.On(new Applied(Settings.Node, new LogIndex(index), null, false, (ulong)index));
            feed.Store([GivenLog.BatchWithBody(1, index, index)], 1_000, ActorRefs.Nobody, "entry");
        }
    }

    private static CopyProcess NewProcess(MemoryDisk disk) => new(disk, new SeededGenerator(1), DateTimeOffset.UnixEpoch);

    private static NodeStorage Start(MemoryDisk disk)
    {
        CopyProcess process = NewProcess(disk);
        return StorageProvider.Open(process.At("/data"), Settings, failure => throw failure, process.Time);
    }

    private void Append(params LogEntry[] entries) =>
        Start(_disk).Log.Append(GivenLog.Write(GivenLog.State(1), entries), ActorRefs.Nobody, "entries");
}
