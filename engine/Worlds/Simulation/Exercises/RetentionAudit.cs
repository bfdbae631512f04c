using System.Buffers.Binary;
using System.Runtime.ExceptionServices;
using Aurigraph.Node.Ledger;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Follows the age of each full segment of an archive through restarts, and lets the retention look at the archive. The retention
/// must delete all that is due and nothing else, whatever the time of day does.</summary>
/// <param name="bench">The stores.</param>
/// <param name="plain">The entries of the archive.</param>
/// <param name="draws">Chooses the times, and what happens to the catalog.</param>
internal sealed class RetentionAudit(StoreBench bench, PlainArchive plain, SeededGenerator draws)
{
    private const string Catalog = "catalog";
    private const string Confirmation = "trust-file-times";

    /// <summary>Neighbouring segments may share an age, if that is at least this share of the right one.</summary>
    private const double Precision = 0.99;

    /// <summary>The new segment, the last one, the last that the catalog describes, and the first that the retention has left.</summary>
    private const int ReadAtStartMax = 4;

    // The bounds of each age, by segment. They differ after a loss, which may or may not cost the catalog.
    private readonly SortedDictionary<long, TimeSpan> _least = [];
    private readonly SortedDictionary<long, TimeSpan> _most = [];

    private ArchiveFeed _feed = null!;
    private ArchiveRetention _retention = null!;
    private TimeSpan? _period;
    private long _needed;
    private long _given;
    private int _warnings;
    private bool _hasLooked;
    private ArchiveDeletion? _reported;

    private SegmentFile[] Segments => bench.SegmentsIn("archive");

    private MemoryFolder Folder => (MemoryFolder)bench.Data.Entries["archive"];

    /// <summary>The node has started.</summary>
    public void OnStarted(ArchiveFeed feed)
    {
        Duration? period = draws.Chance(0.2) ? null : Duration.FromSeconds(draws.OneOf(1, 10, 100, 1_000));
        (_feed, _period, _given, _hasLooked) = (feed, period?.ToTimeSpan(), long.MaxValue, false);
        _retention = new ArchiveRetention(feed, period, () => _needed, bench.Process.Time)
        {
            Deleting = OnDeleting,
            Warn = _ => _warnings++,
        };
    }

    /// <summary>Another archive takes entries from an index on.</summary>
    public void OnGiven(long index) => _given = Math.Min(_given, index);

    /// <summary>A segment is gone.</summary>
    public void OnSegmentLost() => _least.Clear();

    /// <summary>Starts the stores after a drawn time, perhaps without their catalog, or with the confirmation of an operator.</summary>
    /// <param name="wasClean">Whether they have stopped cleanly, so that no deleted segment is back.</param>
    public void Start(bool wasClean)
    {
        bench.Process.Now += TimeSpan.FromSeconds(draws.OneOf(0, 50, 5_000, -50));
        bool hasCatalog = Folder.Find(Catalog) is not null, isConfirmed = draws.Chance(0.3), keepsCatalog = draws.Chance(0.6);
        // Without links, the catalog cannot describe the holes that a power cut leaves among deleted segments.
        bool mayLoseAges = !wasClean && plain.LacksLinks;
        if (mayLoseAges)
            _least.Clear();
        bool? areUnknown = !hasCatalog || keepsCatalog ? mayLoseAges ? null : false
            : draws.Chance(0.5) ? LoseCatalog() : ReplaceCatalog();
        if (isConfirmed)
            Confirm();
        foreach (SegmentFile segment in Segments)
            segment.Content.IsCached = false;
        bench.Disk.Root.SyncAll();
        bench.BeforeCall = isConfirmed ? BeforeFirstWrite : null;
        bench.Start();
        bench.BeforeCall = null;

        bool saysUnknown = bench.Storage.FeedArchive(LedgerState.Empty).HasUnknownAges;
        Require(saysUnknown == (!isConfirmed && (areUnknown ?? saysUnknown)), "the archive misjudges whether it knows its ages");
        Require(bench.Storage.RecoveryNotes.Any(note => note.File.EndsWith(Confirmation, StringComparison.Ordinal)) == isConfirmed,
            "a start misreports whether it has trusted the times of the files");
        if (wasClean && keepsCatalog)
            Require(Segments.Count(segment => segment.Content.IsCached) <= ReadAtStartMax, "a start reads what the catalog describes");
    }

    /// <summary>Lets a drawn time pass, and the retention look.</summary>
    /// <exception cref="BrokenContractException">It deletes or warns wrongly.</exception>
    public void Look()
    {
        var passed = TimeSpan.FromSeconds(draws.OneOf(0.01, 0.01, 0.5, 1, 5, 10, 95));
        var jump = TimeSpan.FromSeconds(draws.Chance(0.8) ? 0 : draws.OneOf(59, -59, 60, -60, 100_000));
        _needed = draws.Chance(0.5) ? long.MaxValue : draws.OneOf([.. plain.Held]);
        bench.Step($"a look after {passed.TotalSeconds} s");
        bench.Process.Wait(passed);
        bench.Process.Now += jump;
        SegmentFile[] full = Segments[..^1];
        Age(_least, full, passed);
        Age(_most, full, passed);
        (_warnings, _reported) = (0, null);
        Require(_retention.LookAsync().IsCompletedSuccessfully, "the look of the retention does not end");

        int causes = (_feed.HasUnknownAges && !_hasLooked ? 1 : 0) + (jump.Duration() >= TimeSpan.FromMinutes(1) ? 1 : 0);
        Require(_warnings == (_period is null ? 0 : causes), $"the retention warns {_warnings} times");
        RequireDeleted(full);
        (_hasLooked, _given) = (true, long.MaxValue);
    }

    private static long LastIndexOf(SegmentFile segment) => segment.Records().Select(record => record.Index).Append(0).Max();

    /// <summary>The time before the first look that sees a segment full does not count.</summary>
    private static void Age(SortedDictionary<long, TimeSpan> ages, SegmentFile[] full, TimeSpan passed)
    {
        foreach (long number in ages.Keys.ToArray())
            ages[number] += passed;
        foreach (SegmentFile segment in full)
            ages.TryAdd(segment.Number, TimeSpan.Zero);
    }

    /// <summary>A confirmation must never vouch for a file that is written after it.</summary>
    private void BeforeFirstWrite(FileCall call, string path)
    {
        if (call is FileCall.Sync or FileCall.Delete || !path.Contains("archive", StringComparison.Ordinal))
            return;
        Require(Folder.Find(Confirmation) is null && Folder.PendingChanges == 0, "the archive writes before the confirmation is gone");
        bench.BeforeCall = null;
    }

    private void OnDeleting(ArchiveDeletion deletion)
    {
        Require(Segments[0].Number == deletion.FirstSegment, "the retention does not report a deletion before it begins");
        _reported = deletion;
    }

    private void RequireDeleted(SegmentFile[] full)
    {
        // The last entry always stays. An index that another archive has asked for may keep the entry before it too.
        long kept = Math.Min(Math.Min(_needed, _given), plain.Held.Last()), surelyKept = plain.Held.LastOrDefault(index => index <= kept);
        int mayGo = full.TakeWhile(old => _most[old.Number] >= _period && LastIndexOf(old) < kept).Count();
        int mustGo = full.TakeWhile(old => _least[old.Number] * Precision >= _period && LastIndexOf(old) < surelyKept).Count();
        int atOnce = bench.Constants.Of(NodeConstant.ExpiredSegments, int.MaxValue);
        SegmentFile[] gone = [.. full.Where(old => Folder.Find(old.Name) is null)];
        Require(gone.SequenceEqual(full.Take(gone.Length)) && gone.Length <= Math.Min(mayGo, atOnce), "the retention deletes too much");
        Require(gone.Length >= Math.Min(mustGo, atOnce), "the retention keeps a segment that is due");

        long before = plain.Expired;
        plain.Expire(gone.Select(LastIndexOf).Append(0).Max(), _feed.Expired);
        Require(_reported == (gone.Length == 0 ? null : new ArchiveDeletion(before + 1, plain.Expired, gone[0].Number, gone[^1].Number)),
            "the retention misreports what it deletes");
        // If a power cut brings one back, the catalog may have forgotten its age.
        foreach (SegmentFile old in gone)
            _least.Remove(old.Number);
        SegmentFile[] filled = bench.SegmentsIn("archive", "filled");
        if (plain.Expired > before && Array.TrueForAll(filled, segment => LastIndexOf(segment) <= plain.Expired))
            Require(filled.Length <= 1, "the archive keeps segments that have filled a gap before its start");
        if (gone.Length > 1 && bench.IsSynced)
            RequireStartAfterCut();
    }

    /// <summary>A power cut may bring back any of the deleted segments, but none of their entries, and must cost no ages.</summary>
    private void RequireStartAfterCut()
    {
        MemoryDisk copy = bench.Disk.Fork();
        copy.CutPower(draws);
        var process = new CopyProcess(copy, draws, bench.Process.Now) { Constants = bench.Constants };
        ArchiveFeed found = StorageProvider.Open(process.At(StoreBench.DataPath), bench.Settings, ExceptionDispatchInfo.Throw, process.Time)
            .FeedArchive(LedgerState.Empty);
        Require(found.Expired == plain.Expired && (plain.LacksLinks || !found.HasUnknownAges),
            "a power cut after a deletion costs the start or the ages");
    }

    /// <summary>Returns whether the archive must say that ages are unknown. A crash alone can leave two segments without one.</summary>
    private bool LoseCatalog()
    {
        bench.Step("the loss of the catalog");
        Folder.Remove(Catalog);
        ForgetAges();
        return Segments.Last(segment => segment.Records().Count > 0).Number > Segments[0].Number + 1;
    }

    /// <summary>The version of the ages comes before the checksum. Release 0.4.0 writes none, and a later release may write another.
    /// Returns true if that drops an age for certain.</summary>
    private bool? ReplaceCatalog()
    {
        bool isEarlier = draws.Chance(0.5);
        bench.Step($"a catalog of {(isEarlier ? "an earlier" : "a later")} release");
        bench.Rewrite($"archive/{Catalog}", bytes =>
        {
            bytes[^(2 * sizeof(int))]++;
            byte[] other = isEarlier ? bytes[..^sizeof(int)] : bytes;
            BinaryPrimitives.WriteUInt32LittleEndian(other.AsSpan(^sizeof(int)..), Crc32C.Of(other.AsSpan(..^sizeof(int))));
            return other;
        });
        bool? dropsAges = _least.Count > 0 ? true : null;
        ForgetAges();
        return dropsAges;
    }

    /// <summary>A segment is then as old as it was at the last write of entries, and never older than one before it.</summary>
    private void Confirm()
    {
        bench.Step("a confirmation of the times of the files");
        Folder.Add(Confirmation, new MemoryFile());
        ForgetAges();
        SegmentFile newest = Segments.Last(segment => segment.Records().Count > 0);
        DateTime end = new[] { newest.Content.LastWrite, bench.Process.Now.UtcDateTime }.Min();
        DateTime written = DateTime.MinValue;
        foreach (SegmentFile segment in Segments.TakeWhile(segment => segment != newest))
        {
            written = new[] { written, segment.Content.LastWrite }.Max();
            _least[segment.Number] = _most[segment.Number] = written < end ? end - written : TimeSpan.Zero;
        }
    }

    private void ForgetAges()
    {
        _least.Clear();
        _most.Clear();
    }
}
