using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Records;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Snapshots;

/// <summary>Assembles a snapshot from its chunks. Chunks must arrive in order; a newer snapshot replaces an unfinished one. The content is
/// kept in memory, except for records and for accounts that are staged on disk: these go to their store chunk by chunk.</summary>
/// <param name="accounts">The accounts of this node; null when it keeps none.</param>
/// <param name="staging">Takes the accounts to disk; null to keep them in memory.</param>
/// <param name="records">Takes the records to disk; null to drop them.</param>
internal sealed class IncomingSnapshot(AccountSettings? accounts, IAccountStaging? staging, IRecordStore? records = null)
{
    private const long MaxBytes = 1L << 30;

    private SnapshotMark? _mark;
    private long _received;
    private long _total;

    // The records come last. The first chunk says how many bytes they take.
    private long _recordsAt;

    [KeptAtRest(0)]
    private byte[] _content = [];

    /// <summary>The last index of the snapshot that is being assembled; null if none is.</summary>
    public LogIndex? Index => _mark?.Index;

    /// <summary>The offset at which the records of that snapshot begin; its size if it has no content.</summary>
    public long RecordsAt => _content.Length > 0 ? _recordsAt : _total;

    /// <summary>Bytes of a snapshot that have arrived; 0 for another than the one being assembled.</summary>
    public long ReceivedOf(SnapshotMark mark) => _mark is not null && _mark.Index == mark.Index && _mark.Term == mark.Term ? _received : 0;

    /// <summary>Takes in a chunk. The snapshot is complete when <see cref="SnapshotProgress.Received"/> reaches its total size.</summary>
    /// <returns>How much has been received.</returns>
    /// <exception cref="FormatException">The first chunk ends within the totals of the records.</exception>
    public SnapshotProgress Take(SnapshotChunk chunk)
    {
        bool isSame = _mark is not null && _mark.Index == chunk.Mark.Index && _mark.Term == chunk.Mark.Term;
        if (!isSame && (_mark is null || chunk.Mark.Index >= _mark.Index || chunk.Offset == 0))
        {
            Clear();
            (_mark, _total) = (chunk.Mark, chunk.Total);
            isSame = true;
        }

        if (isSame && chunk.Offset <= _received && Store(chunk))
            _received = Math.Max(_received, chunk.Offset + chunk.Length);
        return new SnapshotProgress(chunk.Mark.Index, chunk.Mark.Term, isSame ? _received : 0);
    }

    /// <summary>Returns the state to restore, once all chunks have arrived.</summary>
    /// <param name="last">The last chunk.</param>
    /// <exception cref="FormatException">The chunks do not form a valid state.</exception>
    public RestoreState Complete(SnapshotChunk last)
    {
        RestoreState restore;
        if (_content.Length == 0)
            restore = new RestoreState(last.State, last.Total);
        else if (accounts is null || staging is not null)
            restore = new RestoreState(LedgerStateCodec.Read(_content), last.Total);
        else
            restore = Restored(LedgerStateCodec.Read(_content, accounts), last.Total);
        Clear();
        return records is null ? restore with { State = restore.State with { Records = default } } : restore;
    }

    /// <summary>Discards what has arrived.</summary>
    public void Clear()
    {
        _mark = null;
        _received = 0;
        _content = [];
    }

    /// <summary>The same, and frees the disk space of the parts that have arrived.</summary>
    public void Abandon()
    {
        staging?.Stage(0, default);
        records?.Stage(0, default);
        Clear();
    }

    private static RestoreState Restored((LedgerState State, AccountBook Accounts) read, long bytes) =>
        new(read.State, bytes) { Accounts = read.Accounts };

    /// <summary>Makes room for what is kept in memory: all bytes before the records, or those before the balances. Returns false if the
    /// snapshot is too large for memory or has an impossible size.</summary>
    private bool TryBegin(ReadOnlySpan<byte> first)
    {
        RecordTotals totals = LedgerStateCodec.RecordsIn(first);
        _recordsAt = _total - totals.SnapshotBytes;
        long held = accounts is not null && staging is not null ? _recordsAt - (accounts.Words * sizeof(long)) : _recordsAt;
        if (held is <= 0 or > MaxBytes || _recordsAt > _total)
            return false;
        _content = new byte[held];
        return true;
    }

    /// <summary>Stores the new bytes of a chunk. Returns false if the chunk does not fit the snapshot.</summary>
    private bool Store(SnapshotChunk chunk)
    {
        if (chunk.Content.IsEmpty)
            return _content.Length == 0;
        if (chunk.Offset < 0 || chunk.Total != _total || chunk.Offset + chunk.Content.Length > _total)
            return false;
        if (_received == 0 && !TryBegin(chunk.Content.Span))
            return false;
        ReadOnlyMemory<byte> fresh = chunk.Content[(int)Math.Min(chunk.Content.Length, _received - chunk.Offset)..];
        int held = (int)Math.Clamp(_content.Length - _received, 0, fresh.Length);
        fresh.Span[..held].CopyTo(_content.AsSpan((int)Math.Min(_received, _content.Length)));
        int beforeRecords = (int)Math.Clamp(_recordsAt - _received, 0, fresh.Length);
        if (held < beforeRecords)
            staging!.Stage(_received + held - _content.Length, fresh[held..beforeRecords]);
        if (beforeRecords < fresh.Length)
            records?.Stage(_received + beforeRecords - _recordsAt, fresh[beforeRecords..]);
        return true;
    }
}
