using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Archives;

public sealed class ArchiveFeedTests : IDisposable
{
    private static readonly NodeId Slim = NodeId.Slim(1);

    private readonly TemporaryFolder _folder = new();
    private readonly Completions _answers = new();

    private string Path => System.IO.Path.Combine(_folder.Path, "node");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, 1L)]
    public async Task A_checkpoint_is_never_ahead_of_the_archive(bool isArchived, long? recovered)
    {
        await using (NodeStorage storage = Open())
        {
            ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
            feed.Checkpoint(new LedgerState(new LogIndex(1), 1, []), null, 10, _answers, "checkpoint");
            if (isArchived)
            {
                Store(feed, 1);
                Assert.Equal(["checkpoint", "entry"], new[] { (string)_answers.Next(), (string)_answers.Next() }.Order());
            }
        }
        await using NodeStorage again = Open();
        Assert.Equal(recovered, again.State.Recover()?.Applied.Value);
    }

    [Fact]
    public async Task A_reader_follows_the_archive_across_segments_and_restarts()
    {
        await using (NodeStorage earlier = Open())
        {
            earlier.Archive.Store([GivenLog.BatchWithBody(1, 1, 1)], 1_000, _answers, "entry");
            _answers.Next();
        }
        await using NodeStorage storage = Open();
        ArchiveFeed feed = storage.FeedArchive(new LedgerState(new LogIndex(1), 1, []));
        ArchiveReader reader = feed.ReadFrom(0);
        Assert.True(reader.Next() is { Index: 1, Link: null });
        for (int index = 2; index < 200; index++)
        {
            Assert.Null(reader.Next());
            Store(feed, index);
            _answers.Next();
            ArchivedEntry entry = reader.Next()!;
            Assert.Equal((index, new HashLink((ulong)index - 1, (ulong)index)), (entry.Index, entry.Link!.Value));
            Assert.Equal(entry.Batch!.Digest, BatchDigest.Of(reader.ReadBody()));
        }
        Assert.InRange(feed.ReadFrom(199).Next()!.Index, 3, 199);
    }

    [Fact]
    public async Task A_snapshot_shows_as_a_broken_link_and_audits_still_read_the_archive()
    {
        await using (NodeStorage storage = Open())
        {
            ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
            Store(feed, 1);
            feed.On(new SnapshotRestored(Slim, new LedgerState(new LogIndex(8), 8, [])));
            Store(feed, 9);
            Assert.Equal(_answers.Next(), _answers.Next());
            ArchiveReader reader = feed.ReadFrom(0);
            Assert.Equal((1UL, 8UL), (reader.Next()!.Link!.Value.After, reader.Next()!.Link!.Value.Before));
        }
        using var stopped = StoppedNode.Open(Path, TimeProvider.System);
        Assert.Equal([1, 9], stopped.Archived().Select(c => c.Entry.Index.Value));
    }

    private NodeStorage Open() => StorageProvider.Open(LocalMachine.At(Path),
        new NodeStorageSettings { Cluster = "net", Node = Slim, SegmentSize = new ByteCount(16_384), Sync = Experiment.SyncMode.None },
        failure => throw failure, TimeProvider.System);

    /// <summary>The hash after an entry is its index.</summary>
    private void Store(ArchiveFeed feed, int index)
    {
        feed.On(new Applied(Slim, new LogIndex(index), null, false, (ulong)index));
        feed.Store([GivenLog.BatchWithBody(1, index, index)], 1_000, _answers, "entry");
    }
}
