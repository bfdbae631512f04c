using Aurigraph.Contracts.Tests.Storage;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Audits;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Segments;
using Aurigraph.Storage.Tests.Given;
using Aurigraph.Units;

namespace Aurigraph.Storage.Tests.Archives;

/// <summary>The folder of a slim node whose segments take three entries each. The ledger's hash after entry N is N.</summary>
internal sealed class GivenArchive : IDisposable
{
    private static readonly NodeStorageSettings Settings = new()
    {
        Cluster = "net", Node = NodeId.Slim(1), SegmentSize = new ByteCount(4_096), Sync = Experiment.SyncMode.None,
        Engine = Experiment.StateEngine.Memory, KeepsArchive = true,
    };

    private readonly TemporaryFolder _folder = new();
    private readonly Completions _answers = new();

    public string Folder => Path.Combine(_folder.Path, "archive");

    public string Catalog => Path.Combine(Folder, ArchiveCatalog.FileName);

    public static long[] Indexes(int first, int last) => [.. Enumerable.Range(first, last - first + 1).Select(i => (long)i)];

    public static long[] Read(ArchiveReader reader)
    {
        List<long> indexes = [];
        while (reader.Next() is { } entry)
            indexes.Add(entry.Index);
        return [.. indexes];
    }

    public string SegmentAt(int number) => Segment.PathOf(LocalMachine.At(Folder), number);

    public NodeStorage Open(TimeProvider? time = null) =>
        StorageProvider.Open(LocalMachine.At(_folder.Path), Settings, failure => throw failure, time ?? TimeProvider.System);

    public FolderVerdict Verify() => FolderVerification.Run(_folder.Path, Settings, new AccountSettings(1, 1));

    /// <summary>Starts the node, archives entries, and stops it.</summary>
    public async Task WriteAsync(int first, int last)
    {
        await using NodeStorage storage = Open();
        Write(storage.FeedArchive(LedgerState.Empty), first, last);
    }

    public void Write(ArchiveFeed feed, int first, int last)
    {
        feed.On(new SnapshotRestored(
            Settings.Node, first == 1 ? LedgerState.Empty : new LedgerState(new LogIndex(first - 1), (ulong)first - 1, [])));
        foreach (long index in Indexes(first, last))
        {
            feed.On(new Applied(Settings.Node, new LogIndex(index), null, false, (ulong)index));
            feed.Store([GivenLog.BatchWithBody(1, index, (int)index)], 1_000, _answers, "entry");
            _answers.Next();
        }
    }

    /// <summary>Starts the node, and returns its entries and gaps.</summary>
    public async Task<(long[] Indexes, string Gaps)> ReadAsync()
    {
        await using NodeStorage storage = Open();
        ArchiveFeed feed = storage.FeedArchive(LedgerState.Empty);
        return (Read(feed.ReadFrom(0)), string.Join(", ", feed.FindGaps()));
    }

    public void Dispose() => _folder.Dispose();
}
