using System.Diagnostics;
using System.Globalization;
using Akka.Actor;
using Aurigraph.Consensus;
using Aurigraph.Consensus.Log;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Ordering.Batches;
using Aurigraph.Scenarios;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Storage.Records;
using Aurigraph.Storage.Segments;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Stores;

/// <summary>Measures the start of a slim node, and the writer of its archive, against the size of that archive. Both sides of a comparison
/// take turns, so that a slow moment of the machine hits both.</summary>
internal static class ArchiveGrowth
{
    private const double StartRatioMax = 1.5;
    private const double WriterRatioMin = 0.9;
    private const int StartRounds = 5;
    private const int WriterRounds = 21;
    private const int SegmentsPerRound = 100;
    private const int TransactionBytes = 1_000;

    private const string Scenario = """
        schema: aurigraph.sim/1
        name: archives
        deployment:
          containers:
            - { role: validator, count: 1, cores: 2, memory: 1GB }
            - { role: business, count: 1, cores: 2, memory: 1GB }
            - { role: slim, count: 1, cores: 2, memory: 1GB, follow: full }
        storage: { state: memory }
        crypto: { scheme: none }
        live: { basePort: 21900 }
        workload:
          transactionSize: 1000B
          accounts: { count: 1000 }
          stages: [ { rate: 100/s, for: rest } ]
        """;

    // Such a segment takes one entry, so the cost of a segment is all that the writer measures.
    private static readonly Shape Small = new(SegmentBytes: 4_096, Transactions: 3, EntriesPerSegment: 1);
    private static readonly Shape Usual = new(SegmentBytes: 64 << 20, Transactions: 1_000, EntriesPerSegment: 67);

    /// <summary>Runs the comparisons. Returns 3 if a ratio misses its bound, and 2 for wrong arguments.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (arguments is not [var program, var place, .. var rest])
        {
            await Console.Error.WriteLineAsync("usage: archives PROGRAM FOLDER [SEGMENTS]").ConfigureAwait(false);
            return 2;
        }
        int most = rest is [var count] ? int.Parse(count, CultureInfo.InvariantCulture) : 100_000;
        string home = Directory.CreateDirectory(Path.Combine(place, $"archives-{Environment.ProcessId}")).FullName;
        try
        {
            string scenario = Path.Combine(home, "archives.yaml");
            await File.WriteAllTextAsync(scenario, Scenario).ConfigureAwait(false);
            Archive longest = await FillAsync(scenario, Small, most).ConfigureAwait(false);
            Archive tenth = await FillAsync(scenario, Small, most / 10).ConfigureAwait(false);
            double inSegments = CompareStarts(program, scenario, tenth, longest);
            double inBytes = CompareStarts(program, scenario,
                await FillAsync(scenario, Usual, 2).ConfigureAwait(false), await FillAsync(scenario, Usual, 20).ConfigureAwait(false));
            Archive shortest = await FillAsync(scenario, Small, 10).ConfigureAwait(false);
            double writer = await CompareWritersAsync(shortest, longest).ConfigureAwait(false);
            return Math.Max(inSegments, inBytes) <= StartRatioMax && writer >= WriterRatioMin ? 0 : 3;
        }
        finally
        {
            Directory.Delete(home, recursive: true);
        }
    }

    /// <summary>Writes the segments without a catalog, as earlier releases did, and opens the folder once.</summary>
    private static async Task<Archive> FillAsync(string scenario, Shape shape, int segments)
    {
        ExperimentDefinition experiment = ScenarioReader.Read(scenario).Experiment!;
        var settings = new NodeStorageSettings
        {
            Cluster = experiment.Live.Cluster,
            Node = NodeId.Slim(1),
            Ledger = FolderSettings.Of(experiment),
            SegmentSize = new ByteCount(shape.SegmentBytes),
        };
        string folder = Path.Combine(Path.GetDirectoryName(scenario)!, $"{segments}x{shape.SegmentBytes}");
        var archive = new Archive(folder, settings, shape, segments);
        var unsynced = new SegmentLogSettings { SegmentBytes = shape.SegmentBytes, IsSynced = false, ClosesOldFiles = true };
        using (var log =
            SegmentLog.Open(LocalMachine.At(Path.Combine(archive.Folder, "archive")), unsynced, new StorageCounters(), SegmentFolder.Empty))
        {
            var record = new RecordWriter();
            var body = RecordContent.Of(archive.Body);
            for (long index = 1; index <= (long)segments * shape.EntriesPerSegment; index++)
            {
                ArchiveRecords.Write(record, archive.EntryAt(index), new HashLink((ulong)index - 1, (ulong)index));
                log.Append(RecordKind.Archived, record.Written, [body], new ContentAddress[1]);
            }
            log.Commit();
        }
        await archive.Open().DisposeAsync().ConfigureAwait(false);
        StoredSettings.Write(LocalMachine.At(archive.Folder), settings);
        return archive;
    }

    private static double CompareStarts(string program, string scenario, Archive small, Archive large)
    {
        (double Small, double Large)[] rounds =
            [.. Enumerable.Range(0, StartRounds).Select(_ => (Start(program, scenario, small), Start(program, scenario, large)))];
        (double one, double other) = (Median(rounds.Select(r => r.Small)), Median(rounds.Select(r => r.Large)));
        Console.WriteLine($"start: {one:0} ms with {small}, {other:0} ms with {large}: {other / one:0.00} times as long");
        return other / one;
    }

    /// <summary>Milliseconds from the start of the process until its ports are open. It is then killed.</summary>
    private static double Start(string program, string scenario, Archive archive)
    {
        var start = new ProcessStartInfo(program, ["node", "--config", scenario, "--id", "slim-1", "--data", archive.Folder])
        {
            UseShellExecute = false,
            RedirectStandardError = true,
            RedirectStandardOutput = true,
        };
        var watch = Stopwatch.StartNew();
        using Process node = Process.Start(start) ?? throw new InvalidOperationException($"{program} did not start.");
        try
        {
            string? last = null;
            while (node.StandardError.ReadLine() is { } line)
            {
                if (line.Contains("is up;", StringComparison.Ordinal))
                    return watch.Elapsed.TotalMilliseconds;
                last = line;
            }
            throw new InvalidOperationException($"The node has ended: {last}");
        }
        finally
        {
            node.Kill(entireProcessTree: true);
            node.WaitForExit();
        }
    }

    private static async Task<double> CompareWritersAsync(Archive small, Archive large)
    {
        await using NodeStorage one = small.Open();
        await using NodeStorage other = large.Open();
        (ArchiveFeed few, ArchiveFeed many) = (one.FeedArchive(one.RecoverState()), other.FeedArchive(other.RecoverState()));
        List<(double Small, double Large)> rounds = [];
        for (int round = 0; round < WriterRounds; round++)
        {
            double baseline = await WriteAsync(small, one, few, round).ConfigureAwait(false);
            rounds.Add((baseline, await WriteAsync(large, other, many, round).ConfigureAwait(false)));
        }
        double ratio = Median(rounds.Select(r => r.Large / r.Small));
        Console.WriteLine($"writer: {Median(rounds.Select(r => r.Small)):0} segments/s with {small}, "
            + $"{Median(rounds.Select(r => r.Large)):0} with {large}: {ratio:0.00} times as fast, by the median of paired rounds");
        return ratio;
    }

    /// <summary>Writes segments, and deletes as many of the oldest. Returns segments per second.</summary>
    private static async Task<double> WriteAsync(Archive archive, NodeStorage storage, ArchiveFeed feed, int round)
    {
        long first = archive.Segments + ((long)round * SegmentsPerRound) + 1;
        var watch = Stopwatch.StartNew();
        for (long index = first; index < first + SegmentsPerRound; index++)
        {
            ((DurableArchive)storage.Archive).Store(
                [archive.EntryAt(index)], [new HashLink((ulong)index - 1, (ulong)index)], archive.Body.Length, ActorRefs.Nobody, index);
            if (index % 10 != 0)
                continue;
            await feed.AgeAsync(() => TimeSpan.FromSeconds(1)).ConfigureAwait(false);
            await feed.ExpireAsync(TimeSpan.Zero, index - archive.Segments + 1, _ => { }).ConfigureAwait(false);
        }
        await feed.AgeAsync(() => TimeSpan.Zero).ConfigureAwait(false);
        return SegmentsPerRound / watch.Elapsed.TotalSeconds;
    }

    private static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return sorted[sorted.Length / 2];
    }

    private sealed record Shape(int SegmentBytes, int Transactions, int EntriesPerSegment);

    private sealed record Archive(string Folder, NodeStorageSettings Settings, Shape Shape, int Segments)
    {
        public byte[] Body { get; } = new byte[Shape.Transactions * TransactionBytes];

        public NodeStorage Open() => StorageProvider.Open(LocalMachine.At(Folder), Settings, failure => throw failure, TimeProvider.System);

        /// <summary>Nothing here checks digests.</summary>
        public LogEntry EntryAt(long index)
        {
            var reference = new BatchReference(
                new BatchId(NodeId.Business(1), 1, index), default(BatchDigest), Shape.Transactions, Body.Length);
            var body = new BatchBody(reference, new Payload(Body.Length, Body));
            return new LogEntry(new Term(1), new LogIndex(index), new BatchPayload(reference, body));
        }

        public override string ToString() => $"{Segments} segments of {Shape.SegmentBytes >> 10} KiB";
    }
}
