using Akka.Actor;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering;
using Aurigraph.Ordering.Bodies;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Node.Consensus;

/// <summary>Keeps a validator's log on disk: writes what the core hands out, drops what is no longer needed, and reports both.</summary>
internal sealed class ReplicaLog
{
    private readonly NodeSettings _settings;
    private readonly NodePorts _ports;
    private readonly HistoryKeeper? _history;
    private readonly IOrderingCore _core;
    private readonly BatchOrdering _ordering;
    private readonly IActorRef _self;
    private readonly Action<DurableWrite> _stored;
    private readonly LogCompaction _compaction;
    private readonly LogMemory _memory;

    // Writes that wait until the restored state is durable; null while none is being restored.
    private Queue<LogWrite>? _held;
    private LogIndex _end;
    private LogIndex _checkpoint;

    /// <summary>Creates the log of a validator that has just started.</summary>
    /// <param name="settings">The settings.</param>
    /// <param name="ports">The outside.</param>
    /// <param name="history">Keeps compacted entries for archives; null in a network without any.</param>
    /// <param name="core">The consensus core, which holds the entries found on disk.</param>
    /// <param name="ordering">The ordering rules.</param>
    /// <param name="self">The validator's actor.</param>
    /// <param name="stored">Learns that a write is durable.</param>
    public ReplicaLog(
        NodeSettings settings, NodePorts ports, HistoryKeeper? history, IOrderingCore core, BatchOrdering ordering, IActorRef self,
        Action<DurableWrite> stored)
    {
        (_settings, _ports, _history, _core, _ordering, _self, _stored) = (settings, ports, history, core, ordering, self, stored);
        _compaction = new LogCompaction(
            core, settings.Replica.RetainedEntries, settings.Replica.EntriesForLaggards, settings.WholeCheckpointEntries ?? 0,
            settings.Replica.CatchUpEntries);
        _memory = new LogMemory(ports.Memory);
        _end = core.LastIndex;
    }

    /// <summary>Takes up and reports what the disk held at the start. Call this once, before any write.</summary>
    /// <param name="restored">The log on disk.</param>
    /// <param name="state">The state on disk. If it is ahead of the log, it replaces the log.</param>
    public void Recover(RestoredState restored, LedgerState state)
    {
        LogIndex begin = restored.LogBegin?.Index ?? LogIndex.Zero;
        _ports.Probe.On(new LogRecovered(_settings.Self, begin, restored.LogBegin?.Term ?? Term.Zero, restored.Entries));
        if (_core.FirstIndex.Previous > begin)
            _ports.Probe.On(new LogReplaced(_settings.Self, state.Applied, state.Term));
        for (LogIndex i = _core.FirstIndex; i <= _core.LastIndex; i = i.Next)
            _memory.Take(_core.Entry(i));
        CheckUnarchived();
    }

    /// <summary>Reports entries that the log gained, and first the truncation if they replace others.</summary>
    public void Report(EntrySlice entries)
    {
        if (entries.First.Index <= _end)
            _ports.Probe.On(new LogTruncated(_settings.Self, _core.Term, entries.First.Index));
        _ports.Probe.On(new LogAppended(_settings.Self, _core.Term, entries));
        _end = entries.Last.Index;
    }

    /// <summary>Writes to the disk, after all earlier writes.</summary>
    public void Write(DurableWrite write)
    {
        foreach (LogEntry entry in write.Entries)
            _memory.Take(entry);
        var whole = new LogWrite(write, _ordering.EntriesAppended(write.Entries));
        foreach (HeldBody held in whole.Bodies)
            held.Body.Shared();
        if (_held is not null)
            _held.Enqueue(whole);
        else
            Append(whole);
    }

    /// <summary>A snapshot replaced the log. Further writes wait until its state is durable.</summary>
    /// <param name="index">The last index of the snapshot.</param>
    /// <param name="term">The term of this index.</param>
    public void BeginRestore(LogIndex index, Term term)
    {
        _held ??= new Queue<LogWrite>();
        _memory.CompactTo(index);
        _end = index;
        _ports.Probe.On(new LogReplaced(_settings.Self, index, term));
    }

    /// <summary>The state of the snapshot is durable.</summary>
    public void EndRestore()
    {
        if (_held is not { } held)
            return;
        _held = null;
        foreach (LogWrite write in held)
            Append(write);
    }

    /// <summary>Drops entries that are applied, durable as state, and not kept for lagging nodes.</summary>
    /// <param name="stored">The last index that the durable state includes.</param>
    /// <param name="claims">What other nodes still need.</param>
    public void Compact(LogIndex stored, IEnumerable<LogClaim> claims)
    {
        _checkpoint = stored;
        if (!_ports.State.IsDurable || _held is not null || _compaction.UpTo(stored, claims, () => _ports.Log.FreeBytes) is not { } upTo)
            return;
        _history?.BeforeCompaction(_core.FirstIndex, upTo);
        _ports.Log.Compact(new SnapshotMark(upTo, _core.TermAt(upTo), _core.Configuration));
        _core.Compact(upTo);
        _memory.CompactTo(upTo);
        _ports.Probe.On(new LogCompacted(_settings.Self, upTo));
    }

    /// <summary>Decides again about entries that are kept only for other nodes. The next checkpoint may be minutes away.</summary>
    public void Reconsider(IEnumerable<LogClaim> claims)
    {
        if (_compaction.HoldsBack)
            Compact(_checkpoint, claims);
        CheckUnarchived();
    }

    /// <summary>A write is durable. It comes back to the validator's actor as its own completion.</summary>
    public void Stored(LogWrite stored)
    {
        DurableWrite write = stored.OfCore;
        _ordering.EntriesStored(write.Entries, stored.Bodies);
        foreach (HeldBody held in stored.Bodies)
            held.Body.Return();
        if (write.Entries.Count > 0)
            _ports.Probe.On(new Durable(_settings.Self, write.Entries));
        _stored(write);
    }

    private void CheckUnarchived()
    {
        if (_history is not null)
            _history.Check();
        else if (_ports.Log.Unarchived is { Extent: { IsEmpty: false } kept } store)
            store.Release(kept.Last, bytes: 0); // The scenario no longer has an archive.
    }

    private void Append(LogWrite write) => _ports.Log.Append(write.OfCore, _self, write, Array.ConvertAll(write.Bodies, held => held.Body));
}

/// <summary>What one sync of the log makes durable.</summary>
/// <param name="OfCore">What the consensus core has handed out.</param>
/// <param name="Bodies">The deferred bodies of its entries. The write has a reference to the bytes of each.</param>
internal sealed record LogWrite(DurableWrite OfCore, HeldBody[] Bodies);
