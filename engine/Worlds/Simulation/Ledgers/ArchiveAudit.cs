using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Batches;
using Aurigraph.Simulation.Crashes;
using Aurigraph.Simulation.World;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Checks the archive of one node over all its starts. That the node names a gap does not excuse it: each missing batch must have
/// been skipped by a snapshot, or have been in a file that was lost.</summary>
/// <param name="node">The node.</param>
/// <param name="world">Has the committed entries, and takes violations.</param>
internal sealed class ArchiveAudit(NodeId node, FullDetail world) : INodeProbe
{
    /// <summary>The name of the property.</summary>
    public const string Property = "archive";

    // The entries that the archive may lack, and the batches that it had when it was last closed.
    private readonly HashSet<long> _excused = [];
    private long[] _had = [];
    private long _expired;

    // The entries that it had applied then, but that were not durable yet.
    private long[] _unconfirmed = [];

    // What was taken from the archive since then.
    private long _lostBytes;
    private bool _hasLostStart;

    private long _applied;
    private long _lastDeletedSegment;
    private long _deletedUpTo;

    /// <summary>Whether the retention has deleted segments since the node started.</summary>
    public bool HasDeleted => _lastDeletedSegment > 0;

    private IReadOnlyList<EntryFacts> Entries => world.Ledger.Entries;

    /// <summary>A segment file of so many bytes is gone.</summary>
    public void OnSegmentLost(long bytes) => _lostBytes += bytes;

    /// <summary>The file that says where the archive begins is gone.</summary>
    public void OnStartLost() => _hasLostStart = true;

    /// <summary>The archive owes nothing of what it had.</summary>
    public void Forget()
    {
        _excused.UnionWith(_had);
        (_had, _hasLostStart) = ([], true);
    }

    /// <summary>The node starts after an entry, and must have what it had.</summary>
    public void OnOpened(ArchiveFeed archive, long end, LogIndex applied)
    {
        (_applied, _lastDeletedSegment, _deletedUpTo) = (applied.Value, 0, archive.Expired);
        if (archive.Expired < _expired && !_hasLostStart)
            world.Note($"{Property}: {node} starts, and has forgotten that it deleted the entries up to {_expired}");
        long[] lost = [.. _had.Where(index => index > archive.Expired).Except(Claimed(archive, end))];
        if (lost.Sum(index => Entries[(int)index].Batch!.Bytes) > _lostBytes)
            world.Note($"{Property}: {node} starts without entry {lost[0]}, which it had, and no fault explains that");
        _excused.UnionWith(lost);
        // A write that the crash interrupted may have reached the file that is gone.
        _excused.UnionWith(_lostBytes > 0 ? _unconfirmed : []);
        _excused.UnionWith(Between(0, _expired));
        (_lostBytes, _hasLostStart) = (0, false);
    }

    /// <summary>The node crashes. Its archive is durable up to an entry.</summary>
    public void OnClosed(ArchiveFeed archive, long end) =>
        (_had, _unconfirmed, _expired) = ([.. Claimed(archive, end)], [.. Between(end, _applied)], archive.Expired);

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is Applied applied)
            _applied = applied.Index.Value;
        if (nodeEvent is not SnapshotRestored { State.Applied.Value: long index })
            return;
        _excused.UnionWith(Between(_applied, index));
        _applied = index;
    }

    /// <summary>The retention has had its first look since the node started.</summary>
    /// <param name="archive">The archive.</param>
    /// <param name="warnings">How often the retention has warned.</param>
    public void OnFirstLook(ArchiveFeed archive, int warnings)
    {
        if (world.Experiment.Storage.Retention is null)
            return;
        if (archive.HasUnknownAges && warnings == 0)
            world.Note($"{Property}: {node} does not warn that the ages of its segments are unknown");
        if (!archive.HasUnknownAges && warnings > 0 && !world.Experiment.Faults.OfType<ClockFault>().Any())
            world.Note($"{Property}: the retention of {node} warns without a cause");
    }

    /// <summary>The retention deletes entries.</summary>
    public void OnDeleted(ArchiveDeletion deletion)
    {
        Duration? age = world.Kernel.Now - Entries.Take((int)deletion.Last + 1).LastOrDefault(e => e.Results is not null)?.CommittedAt;
        if (age < world.Experiment.Storage.Retention)
            world.Note($"{Property}: {node} deletes entry {deletion.Last} after only {age}");
        if (deletion.FirstSegment <= _lastDeletedSegment)
            world.Note($"{Property}: {node} still has segment {deletion.FirstSegment}, which it has reported as deleted");
        if (deletion.First != _deletedUpTo + 1)
            world.Note($"{Property}: {node} says that it deletes from entry {deletion.First}, but has those after {_deletedUpTo}");
        (_lastDeletedSegment, _deletedUpTo) = (deletion.LastSegment, deletion.Last);
    }

    /// <summary>What an open archive that is durable up to an entry must keep. For null, what it had when it was last closed.</summary>
    public Holdings Owed(ArchiveFeed? archive, long end) =>
        archive is null ? new Holdings(_had, _expired) : new Holdings([.. Claimed(archive, end)], archive.Expired);

    /// <summary>Judges the archive on a copy of the node's disk. Returns the violation, if any.</summary>
    /// <param name="copy">The archive.</param>
    /// <param name="found">What its start has found.</param>
    /// <param name="owed">What it must have.</param>
    /// <param name="excuses">What it may have lost.</param>
    public string? Compare(ArchiveFeed copy, Acknowledged found, Holdings owed, Excuses excuses)
    {
        if (copy.Expired < owed.Expired && !excuses.MayLackStart)
            return $"{Property}: {node} starts, and has forgotten that it deleted the entries up to {owed.Expired}";
        HashSet<long> lost = [.. excuses.LostEntries, .. Between(0, excuses.MayLackStart ? Math.Max(owed.Expired, _applied) : 0)];
        IEnumerable<long> due = owed.Batches.Where(index => index > copy.Expired).Except(excuses.LostEntries);
        return due.Except(Claimed(copy, found.ArchiveEnd)).FirstOrDefault() is > 0 and long missing
            ? $"{Property}: {node} starts without entry {missing}, which it had, and no fault explains that"
            : Read(copy, Math.Max(found.ArchiveEnd, found.Checkpoint.Value), lost);
    }

    /// <summary>Reads the archive. It must have each batch between its start and its end, or name a gap that has a reason. Returns the
    /// violation, if any.</summary>
    /// <param name="archive">The archive.</param>
    /// <param name="end">The entry that it must reach.</param>
    /// <param name="lost">Further entries that it has a reason to lack.</param>
    public string? Read(ArchiveFeed archive, long end, HashSet<long> lost)
    {
        IReadOnlyList<ArchiveGap> gaps = archive.FindGaps();
        long next = archive.Expired + 1;
        ArchiveReader reader = archive.ReadFrom(next);
        while (reader.Next() is { } archived && archived.Index < Entries.Count)
        {
            if (Unnamed(gaps, next, archived.Index - 1) is { } hole)
                return hole;
            BatchReference? batch = Entries[(int)archived.Index].Batch;
            if (archived.Batch?.Id != batch?.Id || (batch is not null && !batch.Digest.Matches(reader.ReadBody())))
                return $"{Property}: entry {archived.Index} of {node} is not the one that was committed";
            next = archived.Index + 1;
        }
        IEnumerable<long> named = gaps.SelectMany(gap => Between(gap.First - 1, gap.Last));
        long unexplained = named.FirstOrDefault(index => IsBatch(index) && !_excused.Contains(index) && !lost.Contains(index));
        return unexplained > 0
            ? $"{Property}: {node} lacks entry {unexplained}, and no fault or snapshot explains that" : Unnamed(gaps, next, end);
    }

    private static bool IsIn(IReadOnlyList<ArchiveGap> gaps, long index) => gaps.Any(gap => gap.First <= index && index <= gap.Last);

    private static IEnumerable<long> Between(long after, long last) =>
        Enumerable.Range((int)after + 1, (int)Math.Max(0, last - after)).Select(index => (long)index);

    private string? Unnamed(IReadOnlyList<ArchiveGap> gaps, long first, long last) =>
        Between(first - 1, last).FirstOrDefault(index => IsBatch(index) && !IsIn(gaps, index)) is > 0 and long missing
            ? $"{Property}: {node} lacks entry {missing}, and names no gap there" : null;

    private bool IsBatch(long index) => Entries.ElementAtOrDefault((int)index)?.Results is not null;

    private IEnumerable<long> Claimed(ArchiveFeed archive, long end)
    {
        IReadOnlyList<ArchiveGap> gaps = archive.FindGaps();
        return Between(archive.Expired, end).Where(index => IsBatch(index) && !IsIn(gaps, index));
    }

    /// <summary>What an archive holds durably.</summary>
    /// <param name="Batches">The indexes of its batches.</param>
    /// <param name="Expired">The last index that its retention has deleted; 0 if there is none.</param>
    internal sealed record Holdings(long[] Batches, long Expired);
}
