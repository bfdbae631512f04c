using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Checks what a group of writes to a log costs: its syncs, its files and its share of the page cache. The counters of the store
/// must show what the file system has seen.</summary>
/// <param name="bench">The stores. They write to nothing but their log.</param>
internal sealed class LogFileAudit(StoreBench bench)
{
    // The log notices a deleted spare only when it wants it, so it may then keep and reuse fewer files.
    private bool _hasLostSpares;

    private MemoryFolder Folder => (MemoryFolder)bench.Data.Entries["log"];

    private int Spares => Folder.Entries.Keys.Count(name => name.EndsWith(".spare", StringComparison.Ordinal));

    private int SparesMax => bench.Constants.Of(NodeConstant.SpareSegments, int.MaxValue);

    private long UsualBytes => bench.Settings.SegmentSize.Bytes;

    /// <summary>Lets a group run, and checks it.</summary>
    /// <param name="group">Carries out the group.</param>
    /// <param name="writes">The number of its writes.</param>
    /// <param name="changes">Whether any of them needs a record.</param>
    /// <param name="reads">Whether bodies are read afterwards, which brings their segments back into the page cache.</param>
    /// <exception cref="BrokenContractException">The log wastes something, or counts wrongly.</exception>
    public void Around(Action group, int writes, bool changes, bool reads)
    {
        StorageCounters counters = bench.Storage.Counters;
        SegmentFile before = bench.SegmentsIn("log")[^1];
        (long end, long syncs) = (before.End, bench.Process.Nanoseconds);
        (long Writes, long Bytes, long Syncs, long Time) old =
            (counters.Writes, counters.BytesWritten, counters.Syncs, counters.SyncNanoseconds);
        WatchFiles(group);

        SegmentFile last = bench.SegmentsIn("log")[^1];
        (long begun, long bytes) = (last.Number - before.Number, counters.BytesWritten - old.Bytes);
        syncs = bench.Process.Nanoseconds - syncs;
        Require((counters.Writes - old.Writes, counters.Syncs - old.Syncs, counters.SyncNanoseconds - old.Time) == (writes, syncs, syncs)
            && (begun > 0 ? bytes >= last.End : bytes == last.End - end), "the counters of the log differ from what it has done");
        Require(changes == bytes > 0, "the log writes a record that it does not need");
        // A new segment needs two more: for the segment before it, and for its header.
        Require(syncs <= (changes ? 1 : 0) + (2 * begun), $"the log syncs {syncs} times for one group of writes");
        long block = bench.Constants.Of(NodeConstant.LogBlockBytes, long.MaxValue);
        Require(last.Content.WrittenTo % block == 0 || last.Content.WrittenTo == last.Content.Length,
            "a write does not fill its last block");
        // Only this number lets a start tell damage from an unfinished write.
        if (bench.IsSynced && begun == 0)
        {
            Require(last.Records().TrueForAll(record => record.Offset < end || record.DurableTo == end),
                "a record misstates what is durable");
        }
        if (bench.IsSynced && !reads)
            RequireUncached(before.Number, last.Number);
    }

    /// <summary>An operator may delete the files that wait for reuse, to free space.</summary>
    public void DeleteSpares()
    {
        bench.Step("the deletion of the spare files");
        foreach (string name in Folder.Entries.Keys.Where(name => !SegmentFile.IsSegment(name)).ToArray())
            Folder.Remove(name);
        _hasLostSpares = true;
    }

    private void WatchFiles(Action group)
    {
        // A power cut may bring back a spare that was in use.
        int sparesMax = Math.Max(SparesMax, Spares);
        List<string> besideSpares = [];
        bench.BeforeCall = (call, path) =>
        {
            if (_hasLostSpares)
                return;
            string name = Path.GetFileName(path);
            if (call == FileCall.Create && Spares > 0)
                besideSpares.Add(name);
            else if (call == FileCall.Delete && Folder.Find(name) is MemoryFile file)
                Require(file.Length != UsualBytes || Spares >= SparesMax, "the log deletes a file that it should keep for reuse");
        };
        group();
        bench.BeforeCall = null;
        Require(!besideSpares.Exists(name => (Folder.Find(name) as MemoryFile)?.Length == UsualBytes), "the log does not reuse a file");
        Require(!Folder.Entries.Any(file => !SegmentFile.IsSegment(file.Key) && ((MemoryFile)file.Value).Length > UsualBytes),
            "the log keeps an oversized file for reuse");
        Require(Spares <= sparesMax, $"the log keeps {Spares} files for reuse");
    }

    /// <summary>Each new segment must push exactly one old segment out of the page cache.</summary>
    private void RequireUncached(long lastBefore, long last)
    {
        long firstCached = last - bench.Constants.Of(NodeConstant.CachedSegments, int.MaxValue);
        foreach (SegmentFile segment in bench.SegmentsIn("log").Where(segment => segment.Number >= firstCached - (last - lastBefore)))
            Require(segment.Content.IsCached == segment.Number >= firstCached, "the log keeps the wrong segments in the page cache");
    }
}
