using System.Buffers.Binary;
using Aurigraph.Node.Batches;

namespace Aurigraph.Live.Network;

/// <summary>The receiving side. Small frames are read from the buffer. A large frame, or one that continues in another record, is received
/// directly into its own array.</summary>
internal sealed partial class FramedConnection
{
    private const int FrameStart = 5;

    /// <summary>Bytes to receive into the buffer after a large frame. The next one is probably large too, and only its beginning should go
    /// there.</summary>
    private const int Peek = 4096;

    /// <summary>Frames above this size are received into their own array, unless the buffer already holds them.</summary>
    private const int SmallFrame = 16 * 1024;

    /// <summary>Bytes to reserve for the beginning of a large frame. More is reserved as they arrive.</summary>
    private const int FirstPart = 1_000_000;

    /// <summary>Size of the buffer until the traffic fills it. Most connections of a large network carry little.</summary>
    private const int FirstBuffer = 2048;

    private readonly int _bufferMax;
    private readonly byte[] _cutStart = new byte[FrameStart];
    private byte[] _buffer;
    private int _start;
    private int _end;
    private int _record;
    private int _cut;
    private Memory<byte> _frame;
    private int _length;
    private int _largest;
    private int _filled;
    private long _early;
    private bool _expectsLarge;

    /// <summary>Lends the memory of large frames, which the sink then owns; null to allocate it.</summary>
    public BodyPool? Pool { get; init; }

    private async Task ReceiveAsync()
    {
        while (true)
        {
            TakeBuffered();
            int received;
            if (_frame is { IsEmpty: false } frame && _record > 0 && _start == _end)
            {
                received = await _transport
                    .ReceiveAsync(frame.Slice(_filled, Math.Min(_record, frame.Length - _filled))).ConfigureAwait(false);
                _record -= received;
                Filled(received);
            }
            else
            {
                Compact();
                // The buffer already has the beginning of a small frame. Receive the rest there too.
                int room = _expectsLarge && _end < RecordHeader + FrameStart ? Math.Min(Peek, _buffer.Length) : _buffer.Length;
                received = await _transport.ReceiveAsync(_buffer.AsMemory(_end, room - _end)).ConfigureAwait(false);
                _end += received;
            }
            if (received == 0)
                return;
        }
    }

    private void Compact()
    {
        ReadOnlySpan<byte> unread = _buffer.AsSpan(_start, _end - _start);
        if (_end == _buffer.Length && _buffer.Length < _bufferMax)
            _buffer = new byte[Math.Min(_bufferMax, 2 * _buffer.Length)];
        unread.CopyTo(_buffer);
        (_start, _end) = (0, _end - _start);
    }

    /// <summary>Processes everything in the buffer that does not need more bytes.</summary>
    private void TakeBuffered()
    {
        while (_end > _start)
        {
            if (_record == 0)
            {
                if (!TryBeginRecord())
                    return;
                continue;
            }
            int available = Math.Min(_end - _start, _record);
            if (!_frame.IsEmpty)
                Consume(Fill(_buffer.AsSpan(_start, available)));
            else if (_cut > 0)
                Consume(FillStart(_buffer.AsSpan(_start, available)));
            else if (!TryTakeFrame(available))
                return;
        }
    }

    private void Consume(int bytes)
    {
        _start += bytes;
        _record -= bytes;
    }

    /// <summary>Reads a credit or the length of a record. Returns false if more bytes are needed.</summary>
    private bool TryBeginRecord()
    {
        if (_end - _start < RecordHeader)
            return false;
        uint length = BinaryPrimitives.ReadUInt32LittleEndian(_buffer.AsSpan(_start));
        if (length == CreditMark)
        {
            if (_end - _start < CreditSize)
                return false;
            TakeCredit(BinaryPrimitives.ReadInt64LittleEndian(_buffer.AsSpan(_start + RecordHeader)));
            _start += CreditSize;
            return true;
        }
        if (length is 0 or > int.MaxValue / 2)
            throw new ConnectionException(RefusalKind.Frame, $"a record of {length} bytes was announced; expected 1 to {int.MaxValue / 2}");
        _record = (int)length;
        _start += RecordHeader;
        return true;
    }

    private void TakeCredit(long credited)
    {
        if (credited < _credited || credited > Volatile.Read(ref _sent))
            throw new ConnectionException(RefusalKind.Credit,
                $"{credited} bytes were credited in total; expected from {_credited} to {Volatile.Read(ref _sent)}, the bytes sent");
        Volatile.Write(ref _credited, credited);
        _queue.Wake();
    }

    /// <summary>Takes the frame that begins here, or starts to assemble it.</summary>
    /// <returns>Whether bytes were consumed. If not, more must be received first.</returns>
    private bool TryTakeFrame(int available)
    {
        if (available < FrameStart)
        {
            if (available < _record)
                return false;
            Consume(FillStart(_buffer.AsSpan(_start, available)));
            return true;
        }
        int length = _sink.LengthOf(_buffer.AsSpan(_start, FrameStart));
        if (length <= available)
        {
            _expectsLarge = false;
            Ledger.Completed(length);
            _sink.Take(_buffer.AsMemory(_start, length), isOwned: false, Ledger, early: 0);
            Consume(length);
            return true;
        }
        if (length <= Math.Min(SmallFrame, _buffer.Length) && length <= _record)
            return false;
        Begin(length);
        Consume(Fill(_buffer.AsSpan(_start, available)));
        return true;
    }

    /// <summary>Collects the first bytes of a frame whose beginning is split between two records.</summary>
    private int FillStart(ReadOnlySpan<byte> bytes)
    {
        int count = Math.Min(FrameStart - _cut, bytes.Length);
        bytes[..count].CopyTo(_cutStart.AsSpan(_cut));
        _cut += count;
        if (_cut == FrameStart)
        {
            Begin(_sink.LengthOf(_cutStart));
            _cut = 0;
            Fill(_cutStart);
        }
        return count;
    }

    private void Begin(int length)
    {
        // Extending copies the frame. A peer that has sent large frames before gets room for the next one at once.
        int room = (int)Math.Min(length, Math.Max(FirstPart, 2L * _largest));
        _frame = Pool is not null && room == length ? Pool.Lend(length) : GC.AllocateUninitializedArray<byte>(room);
        (_length, _filled, _early) = (length, 0, 0);
    }

    private int Fill(ReadOnlySpan<byte> bytes)
    {
        int count = Math.Min(_frame.Length - _filled, bytes.Length);
        bytes[..count].CopyTo(_frame.Span[_filled..]);
        Filled(count);
        return count;
    }

    private void Filled(int count)
    {
        Memory<byte> frame = _frame;
        _filled += count;
        if (_filled < _length)
        {
            if (_filled == frame.Length)
                Extend(frame);
            if (_length > Ledger.LargeFrame)
            {
                Ledger.RecordPartial(count);
                _early += count;
            }
            return;
        }
        _frame = default;
        _largest = Math.Max(_largest, frame.Length);
        _expectsLarge = frame.Length > SmallFrame;
        Ledger.Completed(frame.Length);
        _sink.Take(frame, isOwned: true, Ledger, _early);
    }

    /// <summary>Doubles the room for a frame, so that nobody reserves more than twice what was sent.</summary>
    private void Extend(Memory<byte> frame)
    {
        _frame = GC.AllocateUninitializedArray<byte>((int)Math.Min(_length, 2L * frame.Length));
        frame.CopyTo(_frame);
    }
}
