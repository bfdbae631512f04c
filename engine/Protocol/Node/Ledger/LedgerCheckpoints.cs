using Akka.Actor;
using Aurigraph.Applications.Records;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>Counts the changes of the state that are not on disk yet, and writes them in the background: one checkpoint at a time, at most
/// one per <see cref="NodeSettings.CheckpointInterval"/> unless much has changed. Whole checkpoints use no write buffers: only
/// the entries that the log must keep and the changed records make them early, or stop applying. One that records have made early only
/// amends the last whole checkpoint, if few accounts have changed.</summary>
internal sealed class LedgerCheckpoints(NodeSettings settings, NodePorts ports, IActorRef owner)
{
    /// <summary>A checkpoint is due after this many entries, because the log keeps them in memory until then.</summary>
    private const int EntriesMax = 16_384;

    private readonly int _entriesMax = settings.Constants.Of(NodeConstant.CheckpointEntries, EntriesMax);

    // When the last checkpoint began, and the changes since then.
    private VirtualTime _beganAt = settings.WholeCheckpointEntries is null ? default : ports.Clock.Now;
    private int _changedEntries;
    private long _changedBytes;
    private bool _hasNewMembers;

    // Above 0 exactly while a checkpoint is being written. These bytes still occupy the write buffers.
    private long _writingBytes;
    private int _writingEntries;

    // Changed records wait in memory for the checkpoint of the accounts, because both must recover to the same entry.
    private long _changedRecordBytes;
    private long _writingRecordBytes;
    private LedgerRecords? _writingRecords;

    /// <summary>Whether the changes since the last checkpoint began take half of the room that changes have until they are
    /// durable.</summary>
    public bool IsHalfFull => _hasNewMembers || AreRecordsDue
        || (settings.WholeCheckpointEntries is { } entries ? _changedEntries >= entries : _changedBytes >= settings.StateBuffer.Bytes / 2);

    /// <summary>Whether the next checkpoint should begin.</summary>
    public bool IsDue => ports.Clock.Now - _beganAt >= settings.CheckpointInterval || IsHalfFull
        || (settings.WholeCheckpointEntries is null && _changedEntries >= _entriesMax);

    private bool AreRecordsDue => _changedRecordBytes > RecordBytesMax / 2;

    private long RecordBytesMax => Math.Min(settings.StateBuffer.Bytes, RecordLimits.ChangedBytesMax);

    /// <summary>Whether a change must wait for a checkpoint to make room. Empty buffers take a change of any size.</summary>
    public bool IsBufferFull(long bytes) => _changedRecordBytes + _writingRecordBytes > RecordBytesMax || LacksRoomForAccounts(bytes);

    /// <summary>Counts the bytes by which an entry has made the changed records grow.</summary>
    public void OnRecordsChanged(long bytes) => _changedRecordBytes += bytes;

    /// <summary>Counts an entry that has changed the state.</summary>
    public void OnChanged(long bytes) => (_changedBytes, _changedEntries) = (_changedBytes + bytes, _changedEntries + 1);

    /// <summary>Makes a checkpoint due if snapshots are read from the last one: with whole checkpoints, balances on disk or records. A
    /// node that joins refuses a snapshot in which it is no member.</summary>
    public void OnMembersChanged()
    {
        if (settings.WholeCheckpointEntries is null && ports.State.Records is null && ports.State.Balances is null)
            return;
        OnChanged(1);
        _hasNewMembers = true;
    }

    /// <summary>Forgets the changes of a state that a snapshot replaces. A checkpoint that is being written still completes.</summary>
    public void DropChanges() => (_changedBytes, _changedEntries, _changedRecordBytes, _hasNewMembers) = (0, 0, 0, false);

    /// <summary>Begins a checkpoint, unless one is being written or nothing has changed. The owner gets a
    /// <see cref="CheckpointDurable"/>.</summary>
    public void Begin(LedgerBook book, ILedgerBalances? balances, LedgerRecords? records = null)
    {
        if (_writingBytes > 0 || _changedBytes == 0)
            return;
        bool mayAmend = AreRecordsDue;
        (_beganAt, _writingBytes, _writingEntries) = (ports.Clock.Now, _changedBytes, _changedEntries);
        (_writingRecords, _writingRecordBytes) = (records, _changedRecordBytes);
        DropChanges();
        records?.PrepareCheckpoint();
        LedgerState state = book.State() with { Records = records?.Totals ?? default };
        if (balances is null)
            ports.State.Checkpoint(state, null, _writingBytes, owner, new CheckpointDurable(state));
        else if (!mayAmend || !balances.TryAmend(state))
            balances.Checkpoint(state, _writingBytes);
    }

    /// <summary>Frees the write buffers of the checkpoint that was being written.</summary>
    public void OnDurable(CheckpointDurable kept)
    {
        _writingRecords?.OnCheckpointDurable();
        (_writingBytes, _writingEntries, _writingRecordBytes, _writingRecords) = (0, 0, 0, null);
        if (kept.Changes is { } changes)
            kept.Balances!.OnCheckpointDurable(changes);
    }

    private bool LacksRoomForAccounts(long bytes) => settings.WholeCheckpointEntries is { } entries
        ? (long)_changedEntries + _writingEntries >= 2L * entries
        : _changedBytes + _writingBytes is > 0 and var used && used + bytes > settings.StateBuffer.Bytes;
}
