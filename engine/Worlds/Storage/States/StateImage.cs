using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Storage.States.Keyed;

namespace Aurigraph.Storage.States;

/// <summary>The state of a node at one moment, read from a snapshot of its database. One thread carries out all calls in order.</summary>
/// <param name="image">The snapshot of the database; disposed with this image.</param>
/// <param name="state">The ledger state in the snapshot.</param>
/// <param name="accounts">The accounts of that state; disposed with this image.</param>
/// <param name="reader">The thread that reads.</param>
/// <param name="open">The open images. Only that thread uses the set.</param>
internal sealed class StateImage(
    IKeyValueImage image, LedgerState state, IImageAccounts accounts, IReadQueue reader, HashSet<StateImage> open) : IStateImage
{
    /// <summary>The records of so many parts are read at once, because each scan of the database begins with a read in every
    /// level.</summary>
    private const int PartsAhead = 16;

    private readonly byte[] _head = LedgerStateCodec.Write(state);
    private RecordCursor? _records;
    private (long Offset, byte[] Bytes) _ahead = (0, []);
    private bool _closed;

    /// <summary>The folder of the database, for errors.</summary>
    public required string Folder { get; init; }

    /// <inheritdoc/>
    public LedgerState State => state;

    /// <inheritdoc/>
    public long Length => RecordsAt + state.Records.SnapshotBytes;

    private long RecordsAt => _head.Length + accounts.Length;

    /// <inheritdoc/>
    public void Read(long offset, int length, IActorRef replyTo, Func<ReadOnlyMemory<byte>, object> completion)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(offset);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(offset + length, Length);
        reader.Enqueue(() =>
        {
            if (!_closed)
                replyTo.Tell(completion(Part(offset, length)), ActorRefs.NoSender);
        }, length);
    }

    /// <inheritdoc/>
    public void Dispose() => reader.Enqueue(Close);

    /// <summary>Closes the image. Call it on the reading thread, or after that has ended.</summary>
    public void Close()
    {
        if (_closed)
            return;
        _closed = true;
        open.Remove(this);
        accounts.Dispose();
        image.Dispose();
    }

    private byte[] Part(long offset, int length)
    {
        byte[] part = new byte[length];
        int ofHead = (int)Math.Clamp(_head.Length - offset, 0, length);
        _head.AsSpan((int)Math.Min(offset, _head.Length), ofHead).CopyTo(part);
        int beforeRecords = (int)Math.Clamp(RecordsAt - offset, 0, length);
        if (ofHead < beforeRecords)
            accounts.Read(offset + ofHead - _head.Length, part.AsSpan(ofHead..beforeRecords));
        if (beforeRecords < length)
            CopyRecords(offset + beforeRecords - RecordsAt, part.AsSpan(beforeRecords));
        return part;
    }

    private void CopyRecords(long offset, Span<byte> part)
    {
        if (offset < _ahead.Offset || offset + part.Length > _ahead.Offset + _ahead.Bytes.Length)
        {
            long wanted = Math.Max(part.Length, PartsAhead * Math.Min(part.Length, SnapshotPart.BytesMax));
            ReadAhead(offset, Math.Min(wanted, state.Records.SnapshotBytes - offset));
        }
        _ahead.Bytes.AsSpan((int)(offset - _ahead.Offset), part.Length).CopyTo(part);
    }

    private void ReadAhead(long offset, long length)
    {
        _records ??= new RecordCursor(image);
        _ahead = (offset, _ahead.Bytes.Length == length ? _ahead.Bytes : new byte[length]);
        if (!_records.TryCopy(offset, _ahead.Bytes))
            throw new CorruptStoreException(Folder, 0, $"the state store is damaged: it lacks some of its {state.Records}");
    }
}
