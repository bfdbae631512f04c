using Akka.Actor;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Keeps the entries that a validator compacts until an archive has confirmed them, as long as the disk has more than its reserve
/// free. Every validator does so by itself, so an election changes nothing. A validator that starts knows of no confirmation, and keeps
/// everything until it gets one.</summary>
internal sealed class HistoryKeeper
{
    /// <summary>The reserve is one of so many parts of the disk.</summary>
    private const int PartsOfDisk = 10;

    /// <summary>The smallest reserve. A node is no longer ready with half as much free.</summary>
    private const long ReserveBytesMin = 512 << 20;

    private readonly NodeId _self;
    private readonly NodePorts _ports;
    private readonly IUnarchivedLog _store;

    // The kept entries, including those whose request has not taken effect yet.
    private LogIndex _first;
    private LogIndex _last;

    private LogIndex _confirmed;
    private UnarchivedKept _reported;

    private HistoryKeeper(NodeId self, NodePorts ports, IUnarchivedLog store, AppliedHashes hashes)
    {
        (_self, _ports, _store, Hashes) = (self, ports, store, hashes);
        (_first, _last, _) = store.Extent;
        _reported = new UnarchivedKept(self, LogIndex.Zero, 0, 0, 0, 0);
    }

    /// <summary>Must get the events of the ledger.</summary>
    public AppliedHashes Hashes { get; }

    /// <summary>The last entry that is kept, or was.</summary>
    public LogIndex Last => _last;

    private bool IsEmpty => _first > _last;

    /// <summary>Bytes that are free beyond the reserve; negative if the reserve is not free.</summary>
    private long RoomBytes => _ports.Log.FreeBytes - Math.Max(ReserveBytesMin, _store.DiskBytes / PartsOfDisk);

    /// <summary>Takes up what the disk holds. Returns null if the network has no archive, or if the log is never compacted.</summary>
    /// <param name="settings">The settings of the validator.</param>
    /// <param name="ports">The outside.</param>
    /// <param name="state">The state that it starts from.</param>
    public static HistoryKeeper? Of(NodeSettings settings, NodePorts ports, LedgerState state) =>
        settings.Archives.Count > 0 && ports.State.IsDurable && ports.Log.Unarchived is { } store
            ? new HistoryKeeper(settings.Self, ports, store, new AppliedHashes(state, ports.Probe)) : null;

    /// <summary>Whether an entry lies among the kept ones. It is missing all the same if a snapshot has skipped it.</summary>
    public bool MayHave(LogIndex index) => _first <= index && index <= _last;

    /// <summary>Whether an archive has confirmed an entry since this validator started.</summary>
    public bool IsConfirmed(LogIndex index) => index <= _confirmed;

    /// <summary>An archive needs none of the entries up to an index from this validator.</summary>
    public void Confirm(LogIndex upTo) => _confirmed = LogIndex.Max(_confirmed, upTo);

    /// <summary>The log is about to drop its entries from its first one up to another.</summary>
    public void BeforeCompaction(LogIndex first, LogIndex upTo)
    {
        // A read that is under way may still need the links of the entries that go now.
        Hashes.Forget(first.Previous);
        first = LogIndex.Max(first, LogIndex.Max(_confirmed, _last).Next);
        if (first > upTo)
            return;
        int count = (int)(upTo - first) + 1;
        if (IsEmpty && RoomBytes <= 0)
        {
            Report(dropped: count);
            return;
        }
        _store.Keep(first, [.. Enumerable.Range(0, count).Select(offset => Hashes.LinkOf(first + offset))]);
        (_first, _last) = (IsEmpty ? first : _first, upTo);
        Report(dropped: 0);
    }

    /// <summary>Gives up the entries that are confirmed, and the oldest others if the reserve needs their room. Call it often.</summary>
    public void Check()
    {
        if (IsEmpty)
            return;
        var unconfirmed = LogIndex.Max(_first, _confirmed.Next);
        _first = LogIndex.Max(_first, _store.Extent.First);
        Report(dropped: Math.Max(0, _first - unconfirmed));
        if (!IsEmpty)
            _store.Release(_confirmed, Math.Max(0, -RoomBytes));
    }

    /// <summary>Reads entries; see <see cref="IUnarchivedLog.Read"/>.</summary>
    /// <param name="first">The first index of the range.</param>
    /// <param name="last">Its last index, which must be committed and durable.</param>
    /// <param name="bytesMax">The entries have at most this many bytes, unless there is only one.</param>
    /// <param name="replica">The validator's actor.</param>
    /// <param name="done">Takes the entries, in that actor.</param>
    public void Read(LogIndex first, LogIndex last, long bytesMax, IActorRef replica, Action<UnarchivedEntries> done) =>
        _store.Read(first, last, bytesMax, replica, read => new Continuation(() =>
        {
            if (read.Damage is { } damage)
                _ports.Peers?.Log.Warn($"cannot give an archive some entries, which must come from another validator: {damage}");
            IEnumerable<ArchivePart.Link> links =
                read.Links.Zip(read.Entries, (link, entry) => link.IsKnown ? link : Hashes.LinkOf(entry.Index));
            done(read with { Links = [.. links] });
        }));

    private void Report(long dropped)
    {
        long entries = IsEmpty ? 0 : Math.Max(0, _last - LogIndex.Max(_first.Previous, _confirmed));
        var kept = new UnarchivedKept(
            _self, IsEmpty ? LogIndex.Zero : _first, entries, _store.Extent.Bytes, IsEmpty ? 0 : Math.Max(0, RoomBytes), dropped);
        // The room changes with every write. Report when it runs out, because the node may crash before it can report the drop.
        bool hasOtherRoom = kept.IsShortOfRoom != _reported.IsShortOfRoom || (kept.RoomBytes == 0) != (_reported.RoomBytes == 0);
        if (dropped > 0 || hasOtherRoom || kept with { RoomBytes = _reported.RoomBytes } != _reported)
            _ports.Probe.On(kept);
        _reported = kept with { Dropped = 0 };
    }
}
