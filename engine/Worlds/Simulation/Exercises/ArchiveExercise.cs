using Aurigraph.Consensus.Log;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Wire;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Takes an archive through a drawn life: entries of an early release, the committed stream, gaps and their filling, restarts,
/// lost files and its retention. After each step, it must have exactly the entries and the gaps of a <see cref="PlainArchive"/>.</summary>
internal sealed class ArchiveExercise
{
    private const int Rounds = 22;

    private readonly StoreBench _bench;
    private readonly SeededGenerator _draws;
    private readonly DrawnHistory _history;
    private readonly PlainArchive _plain;
    private readonly RetentionAudit _retention;
    private ArchiveFeed _feed = null!;

    // A reader that follows the archive as the export does, and the last entry that it has read.
    private (ArchiveReader Reader, long Passed) _follower;

    // The last entry that the node has applied, and the last one that it has reached by a start or a snapshot.
    private long _applied;
    private long _skippedTo;

    // Without links, an archive can only guess where it has a gap. So nothing up to this entry is lost or skipped again.
    private long _firstLinked;

    /// <summary>Prepares the exercise.</summary>
    /// <param name="bench">An empty bench.</param>
    /// <param name="draws">Chooses the steps.</param>
    public ArchiveExercise(StoreBench bench, SeededGenerator draws)
    {
        (_bench, _draws, _history) = (bench, draws, new DrawnHistory(draws));
        _plain = new PlainArchive(_history);
        _retention = new RetentionAudit(bench, _plain, draws);
    }

    private NodeId Node => _bench.Settings.Node;

    /// <summary>Runs the exercise.</summary>
    /// <exception cref="BrokenContractException">The archive is wrong.</exception>
    public void Run()
    {
        _bench.Start();
        if (_draws.Chance(0.4))
            BeginWithEarlyRelease();
        else
            Resume(after: 0);
        for (int round = 0; round < Rounds; round++)
        {
            _draws.OneOf<Action>(Stream, Stream, Stream, Skip, Fill, Give, Look, Look, Look, Restart)();
            Check();
        }
        ReadDamaged();
        _bench.Stop();
    }

    /// <summary>The earliest releases wrote no links. Their gap shows only in the numbers of the batches.</summary>
    private void BeginWithEarlyRelease()
    {
        StoreWithoutLinks();
        long gapEnd = 0;
        if (_draws.Chance(0.6))
        {
            _applied = gapEnd = _history.FirstSuccessorAfter(_applied) - 1;
            if (_draws.Chance(0.5))
                StoreWithoutLinks();
        }
        _bench.End();
        _bench.Start();
        _firstLinked = _history.Archived(_applied + 1, long.MaxValue).First();
        Resume(_draws.Between(Math.Max(gapEnd, _applied - 3), _applied));
        Give();
        foreach ((long first, long last) in _plain.Gaps(_skippedTo))
            Fill(first, last, haveLinks: _draws.Chance(0.5));
        Check();
    }

    private void StoreWithoutLinks()
    {
        LogEntry[] entries = TakeEntries(_applied + _draws.Between(1, 12));
        _bench.Step($"entries up to {_applied} without links");
        _bench.Storage.Archive.Store(entries, 0, _bench.Replies, entries);
        _plain.Add(_history.Archived(entries[0].Index.Value, _applied), haveLinks: false);
        _bench.Replies.Take();
    }

    /// <summary>The next entries, up to the first one from an index on that an archive keeps.</summary>
    private LogEntry[] TakeEntries(long least)
    {
        (long first, _applied) = (_applied + 1, _history.Archived(least, long.MaxValue).First());
        return [.. Enumerable.Range((int)first, (int)(_applied - first + 1)).Select(index => _history.Entry(index))];
    }

    /// <summary>The node goes on from a checkpoint, and so may archive entries a second time.</summary>
    private void Resume(long after)
    {
        long reached = _applied;
        (_applied, _skippedTo, _feed) = (after, after, _bench.Storage.FeedArchive(_history.After(after)));
        _follower = (_feed.ReadFrom(_plain.Expired + 1), _plain.Expired);
        _retention.OnStarted(_feed);
        RequireCheckpoint(_history.After(after));
        if (_plain.Held.LastOrDefault() is var last && last >= Math.Max(1, _firstLinked))
        {
            var foreign = new Applied(Node, new LogIndex(last), null, IsSkipped: false, ~_history.After(last).Hash);
            Require(Thrown<StorageException>(() => _feed.On(foreign)) is not null, "the archive goes on with another history");
        }
        StreamTo(reached + 1);
        Check();
    }

    private void Stream() => StreamTo(_applied + _draws.Between(1, 7));

    private void StreamTo(long least)
    {
        LogEntry[] entries = Apply(least);
        // The checkpoint may be asked for before or after the entries, but must never be durable before them.
        bool isEarly = _draws.Chance(0.5);
        _bench.Process.HoldsRequests = true;
        if (isEarly)
            _feed.Checkpoint(_history.After(_applied), null, 0, _bench.Replies, this);
        if (isEarly && _draws.Chance(0.5))
            _bench.Process.RunHeld();
        Require(_bench.Replies.Take() == 0, "a checkpoint overtakes the entries of the archive");
        _feed.Store(entries, 0, _bench.Replies, entries);
        if (!isEarly)
            _feed.Checkpoint(_history.After(_applied), null, 0, _bench.Replies, this);
        Require(!_bench.Process.HoldsRequests || _bench.Replies.Take() == 0, "a checkpoint overtakes the entries of the archive");
        _bench.Process.RunHeld();
        Require(_bench.Replies.Take() == 2, "the archive does not confirm its entries and the checkpoint once each");
    }

    private LogEntry[] Apply(long least)
    {
        LogEntry[] entries = TakeEntries(least);
        _bench.Step($"entries {entries[0].Index} to {_applied}");
        foreach (LogEntry entry in entries)
            _feed.On(new Applied(Node, entry.Index, null, IsSkipped: false, _history.After(entry.Index.Value).Hash));
        _plain.Add(_history.Archived(entries[0].Index.Value, _applied), haveLinks: true);
        return entries;
    }

    private void RequireCheckpoint(LedgerState state)
    {
        _feed.Checkpoint(state, null, 0, _bench.Replies, this);
        Require(_bench.Replies.Take() == 1, "a checkpoint waits although the archive has nothing to write");
    }

    private void Skip()
    {
        _applied = _skippedTo = _applied + _draws.Between(1, 9);
        _bench.Step($"a snapshot up to {_applied}");
        LedgerState state = _history.After(_applied);
        _feed.On(new SnapshotRestored(Node, state));
        _feed.Restore(state, null, 0, _bench.Replies, this);
        Require(_bench.Replies.Take() == 1, "a snapshot is not confirmed");
        RequireCheckpoint(state);
        Check();
        Stream();
    }

    private void Fill()
    {
        if (_plain.Gaps(_skippedTo) is not [_, ..] gaps)
            return;
        (long first, long last) = _draws.OneOf(gaps);
        long middle = _draws.Between(first, last);
        (first, last) = _draws.OneOf((first, last), (first, middle), (middle, last));
        Fill(first, last, haveLinks: true);
    }

    private void Fill(long first, long last, bool haveLinks)
    {
        if (_history.Archived(first, last).ToArray() is not [_, ..] indexes)
            return;
        _bench.Step($"filling {first} to {last}");
        ArchivePart.Link[] links =
            [.. indexes.Select(_history.LinkOf).Select(link => haveLinks ? new ArchivePart.Link(true, link.Before, link.After) : default)];
        var request = new ArchiveRequest(new LogIndex(first), new LogIndex(last), _history.After(last).Hash);
        (long filled, int confirmed) = (_feed.FilledEntries, 0);
        new ArchiveContent(_feed).Fill(new ArchivePart(request, [.. indexes.Select(_history.Entry)], links), () => confirmed++);
        Require(confirmed == 1 && _feed.FilledEntries == filled + indexes.Length, "the archive does not confirm and count what it fills");
        _plain.Add(indexes, haveLinks);
    }

    private void Give()
    {
        _bench.Step("a request of another archive");
        var audit = new ExcerptAudit(_feed, _draws);
        RequireNo(audit.Run());
        _retention.OnGiven(audit.FirstGiven);
    }

    private void Look() => _retention.Look();

    private void Restart()
    {
        _bench.Process.HoldsRequests = true;
        if (_draws.Chance(0.5))
            _feed.Store(Apply(_applied + 1), 0, _bench.Replies, this);
        bool isClean = _bench.End();
        _bench.Replies.Take();
        // Each start adds an empty segment.
        if (_draws.Chance(0.2))
            RequireNo(_bench.Try()?.Message);
        _bench.Disk.Root.SyncAll();
        if (_draws.Chance(0.25))
            LoseSegment();
        else
            _retention.Start(isClean);
        Resume(_draws.Between(Math.Max(_firstLinked, _applied - 6), _applied));
    }

    private void LoseSegment()
    {
        var folder = (MemoryFolder)_bench.Data.Entries["archive"];
        SegmentFile[] linked = [.. SegmentFile.AllIn(folder).Where(one => one.Records().TrueForAll(record => record.Index > _firstLinked))];
        if (linked.Length > 0 && _draws.OneOf(linked) is var lost)
        {
            _bench.Step($"the loss of {lost.Name}");
            folder.Remove(lost.Name);
            folder.Sync();
        }
        IEnumerable<SegmentFile> left = _bench.SegmentsIn("archive").Concat(_bench.SegmentsIn("archive", "filled"));
        _plain.Keep(left.SelectMany(segment => segment.Records()).Select(record => record.Index));
        _retention.OnSegmentLost();
        _bench.Start();
    }

    /// <summary>Damage that comes after the start must be found by whoever reads the record.</summary>
    private void ReadDamaged()
    {
        _bench.Step("damage to the last entry");
        foreach (SegmentFile segment in _bench.SegmentsIn("archive"))
        {
            foreach (SegmentFile.Record record in segment.Records().Where(record => record.Index == _applied))
                segment.Damage(record.Offset + _draws.NextInt64(record.Length), isCut: _draws.Chance(0.3));
        }
        var request = new ArchiveRequest(new LogIndex(_applied), new LogIndex(_applied), _history.After(_applied).Hash);
        Require(Thrown<IOException>(() => new ArchiveContent(_feed).Read(Node, request, 1)) is { InnerException: CorruptStoreException },
            "the archive gives a damaged entry to another archive");
    }

    private void Check()
    {
        Require(_feed.Expired == _plain.Expired, $"the archive begins after entry {_feed.Expired} instead of {_plain.Expired}");
        Require(_feed.Head == (_applied, _history.After(_applied).Hash), "the archive does not know how far its node has got");
        IReadOnlyList<ArchiveGap> gaps = _feed.FindGaps();
        List<(long, long)> due = _plain.Gaps(_skippedTo);
        Require(gaps.Select(gap => (gap.First, gap.Last)).SequenceEqual(due) && gaps.All(HasRightHashes),
            $"the archive names the gaps [{string.Join(", ", gaps)}], and has [{string.Join(", ", due)}]");
        _plain.RequireRead(_follower.Reader, _follower.Passed + 1);
        _follower.Passed = Math.Max(_follower.Passed, _plain.Held.LastOrDefault());
        if (_draws.Chance(0.4) && _draws.Between(_plain.Expired + 1, _applied + 1) is var first)
            _plain.RequireRead(_feed.ReadFrom(first), first);
        HashSet<MemoryFile> open = [.. _bench.Files.OpenFiles];
        int openMax = 1 + _bench.Constants.Of(NodeConstant.CachedSegments, int.MaxValue);
        Require(_bench.SegmentsIn("archive").SkipLast(openMax).All(old => !open.Contains(old.Content)), "the archive keeps old files open");
    }

    private bool HasRightHashes(ArchiveGap gap) => gap.First <= _firstLinked
        || (gap.HashBefore, gap.HashAfter) == (_history.After(gap.First - 1).Hash, _history.After(gap.Last).Hash);
}
