using System.Collections.Concurrent;
using Akka.Actor;
using Aurigraph.Applications;
using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Live.Export;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Services;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>A real archive that a test fills, and its export. The ledger's hash after an entry is its index.</summary>
internal sealed class ExportedArchive : IAsyncDisposable
{
    public static readonly AccountSettings Accounts = new(10, 100);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("aurigraph-archive-");
    private readonly ConcurrentQueue<string> _log = new();
    private readonly NodeStorage _storage;
    private readonly ArchiveFeed _feed;
    private LedgerExport? _export;
    private BackgroundWork? _work;

    public ExportedArchive()
    {
        _storage = StorageProvider.Open(LocalMachine.At(_folder.FullName), new NodeStorageSettings
        {
            Cluster = "net", Node = NodeId.Slim(1), Engine = StateEngine.Memory, Sync = SyncMode.None, SegmentSize = new ByteCount(65_536),
        }, failure => throw failure, TimeProvider.System);
        _feed = _storage.FeedArchive(LedgerState.Empty);
    }

    /// <summary>When the origin started, which differs between ledgers.</summary>
    public long Incarnation { get; set; } = NodeIdentity.IncarnationFloor + 1;

    /// <summary>False for entries as earlier releases wrote them.</summary>
    public bool HasLinks { get; init; } = true;

    /// <summary>Null for plain transfers.</summary>
    public IApplication? Application { get; init; }

    public IReadOnlyCollection<string> Log => _log;

    public ServiceReading Reading => _export!.Read();

    /// <summary>Adds the entries up to an index, each with one transfer of its own.</summary>
    public void Fill(int first, int last)
    {
        for (int index = first; index <= last; index++)
            Add(index, index, new Transfer(index % 10, (index + 1) % 10, index % 7, (ulong)index));
    }

    /// <summary>Adds a batch. Without transfers, it is one that the ledger skips as a copy.</summary>
    public void Add(long index, long sequence, params Transfer[] transfers)
    {
        byte[] content = new byte[Math.Max(1, transfers.Length) * Transfer.MinSize];
        for (int i = 0; i < transfers.Length; i++)
            transfers[i].Write(content.AsSpan(i * Transfer.MinSize, Transfer.MinSize));
        Store(index, sequence, content, content.Length / Transfer.MinSize, isCopy: transfers is []);
    }

    /// <summary>Adds a batch with one encoded call.</summary>
    public void AddCall(long index, long sequence, byte[] call) => Store(index, sequence, call, count: 1, isCopy: false);

    /// <summary>Goes on after an index, as after a snapshot or a restart.</summary>
    public void JumpTo(long index) =>
        _feed.On(new SnapshotRestored(NodeId.Slim(1), new LedgerState(new LogIndex(index), (ulong)index, [])));

    /// <summary>Fills the first gap from another archive.</summary>
    public async Task FillFromAsync(ExportedArchive other)
    {
        ArchiveGap gap = _feed.FindGaps()[0];
        ArchiveExcerpt? excerpt = null;
        await Eventually.HoldsAsync(
            () => (excerpt = other._feed.ExcerptFor(gap.First, gap.Last, gap.HashAfter!.Value)) is not null, () => $"it has {gap}");
        var durable = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _feed.Fill(excerpt!.Take(long.MaxValue), durable.SetResult);
        await durable.Task;
    }

    /// <summary>Starts the export anew.</summary>
    public async Task ExportAsync(PostgresSettings database, AccountSettings? accounts = null)
    {
        await StopAsync();
        ILogger log = NodeLogs.To(_log.Enqueue, LogLevel.Information).CreateLogger("slim-1");
        LedgerExport export = _export = new LedgerExport(database, log, Application);
        _work = new BackgroundWork(stop => export.RunAsync(_feed, new LedgerRules("net", accounts ?? Accounts, Transfer.MinSize), stop));
    }

    public async Task StopAsync()
    {
        if (_work is not null)
            await _work.DisposeAsync();
        _work = null;
    }

    public Task SaysAsync(string text) => Eventually.HoldsAsync(
        () => _log.Any(l => l.Contains(text, StringComparison.Ordinal)), () => $"the log says '{text}': {string.Join('\n', _log)}");

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        await _storage.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    private void Store(long index, long sequence, byte[] content, int count, bool isCopy)
    {
        var reference =
            new BatchReference(new BatchId(NodeId.Business(1), Incarnation, sequence), BatchDigest.Of(content), count, content.Length);
        var entry = new LogEntry(new Term(1), new LogIndex(index),
            new BatchPayload(reference, new BatchBody(reference, new Payload(content.Length, content))));
        if (HasLinks)
            _feed.On(new Applied(NodeId.Slim(1), entry.Index, reference, isCopy, isCopy ? _feed.Head.Hash : (ulong)index));
        (HasLinks ? _feed : _storage.Archive).Store([entry], content.Length, ActorRefs.Nobody, "stored");
    }
}
