using System.Buffers;
using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Live.Network;

/// <summary>A bounded queue of frames to send on one lane. Frames are encoded when they are added, so that many small ones are sent in one
/// piece and the sender sees encoding errors. Large bodies are not copied. Any thread may add frames; one task sends them.</summary>
internal sealed class SendQueue(long bound)
{
    /// <summary>Bodies up to this size are copied behind their header: a copy costs less than another piece to send.</summary>
    private const int CopyUpTo = 4096;
    private const int MaxPieces = 64;
    private const int FreeBlocksMax = 2;

    private readonly Lock _gate = new();
    private readonly AsyncSignal _signal = new();
    private readonly SegmentRing _segments = new();
    private readonly ArrayBufferWriter<byte> _head = new();
    private readonly List<WireBody> _bodies = [];
    private readonly List<SendSegment> _inFlight = [];
    private readonly Stack<SendBlock> _free = new();
    private SendBlock _block = new(0);

    // Bytes at the end of the block that are in no segment yet.
    private int _copied;
    private long _queued;
    private long _lostBytes;
    private bool _refused;

    /// <summary>Frames and bytes accepted, frames refused and bytes lost since the start, and bytes queued now.</summary>
    public (long Frames, long Bytes, long Refused, long LostBytes, long Queued) Counts
    {
        get
        {
            lock (_gate)
                return (_frames, _bytes, _refusals, _lostBytes, _queued);
        }
    }

    private long _frames;
    private long _bytes;
    private long _refusals;

    /// <summary>Wakes the sending task.</summary>
    public void Wake() => _signal.Set();

    /// <summary>Waits until there may be something to do.</summary>
    public ValueTask WaitAsync() => _signal.WaitAsync();

    /// <summary>Adds a message between nodes. An empty queue accepts even a message above its limit.</summary>
    public SendResult Add(NodeId from, NodeId to, NetworkMessage message)
    {
        long size = message.WireSize;
        lock (_gate)
        {
            if (!HasRoom(size))
                return SendResult.Full;
            AddMessage(from, to, message);
        }
        _signal.Set();
        return SendResult.Accepted;
    }

    /// <summary>Adds a frame of the client protocol: total length (4 bytes), type (1), payload.</summary>
    public SendResult Add(byte type, ReadOnlyMemory<byte> payload)
    {
        int size = ClientConnection.FrameHeader + payload.Length;
        lock (_gate)
        {
            if (!HasRoom(size))
                return SendResult.Full;
            AddPayload(type, payload);
        }
        _signal.Set();
        return SendResult.Accepted;
    }

    /// <summary>Whether a message has room, after some bytes that wait elsewhere. If not, that counts as a refusal.</summary>
    public bool Admits(long size, long waiting)
    {
        lock (_gate)
            return HasRoom(size, waiting);
    }

    /// <summary>Adds messages that <see cref="Admits"/> has let in, so that they are sent together.</summary>
    public void AddAdmitted(NodeId from, NodeId to, IEnumerable<NetworkMessage> messages)
    {
        lock (_gate)
        {
            foreach (NetworkMessage message in messages)
                AddMessage(from, to, message);
        }
        _signal.Set();
    }

    /// <summary>The same for a frame that stands for such messages.</summary>
    public void AddAdmitted(byte type, ReadOnlyMemory<byte> payload)
    {
        lock (_gate)
            AddPayload(type, payload);
        _signal.Set();
    }

    /// <summary>Moves the next bytes, at most <paramref name="maxBytes"/>, into <paramref name="pieces"/>. Call <see cref="Sent"/> before
    /// taking more.</summary>
    /// <returns>The number of bytes moved.</returns>
    public int Take(long maxBytes, List<ArraySegment<byte>> pieces)
    {
        int taken = 0;
        lock (_gate)
        {
            while (_segments.Count > 0 && taken < maxBytes && _inFlight.Count < MaxPieces)
            {
                SendSegment first = _segments.First;
                int count = (int)Math.Min(first.Count, maxBytes - taken);
                SendSegment part = first with { Count = count };
                if (count == first.Count)
                    _segments.RemoveFirst();
                else
                    _segments.First = first with { Offset = first.Offset + count, Count = first.Count - count };
                _inFlight.Add(part);
                pieces.Add(new ArraySegment<byte>(part.Bytes, part.Offset, count));
                taken += count;
            }
            _queued -= taken;
        }
        return taken;
    }

    /// <summary>Releases the memory of the bytes taken last, after they were sent or lost.</summary>
    public void Sent()
    {
        lock (_gate)
        {
            foreach (SendSegment segment in _inFlight)
                Release(segment);
            _inFlight.Clear();
        }
    }

    /// <summary>Drops all queued frames, which are outdated after the loss of a connection.</summary>
    public void Drop()
    {
        lock (_gate)
        {
            while (_segments.Count > 0)
            {
                Release(_segments.First);
                _segments.RemoveFirst();
            }
            _lostBytes += _queued;
            _queued = 0;
        }
    }

    /// <summary>Whether a sender that was refused must now be notified, because at least half of the buffer is free. Returns true once per
    /// refusal.</summary>
    public bool TakeDrainedNotice()
    {
        if (!Volatile.Read(ref _refused))
            return false;
        lock (_gate)
        {
            if (!_refused || _queued > bound / 2)
                return false;
            _refused = false;
            return true;
        }
    }

    private bool HasRoom(long size, long waiting = 0)
    {
        if (_queued + waiting == 0 || _queued + waiting + size <= bound)
            return true;
        _refused = true;
        _refusals++;
        return false;
    }

    private void AddMessage(NodeId from, NodeId to, NetworkMessage message)
    {
        _bodies.Clear();
        _head.ResetWrittenCount();
        WireCodec.Encode(from, to, message, _head, _bodies);
        AddFrame(_head.WrittenSpan, message.WireSize);
    }

    private void AddPayload(byte type, ReadOnlyMemory<byte> payload)
    {
        int size = ClientConnection.FrameHeader + payload.Length;
        _bodies.Clear();
        Span<byte> head = stackalloc byte[ClientConnection.FrameHeader];
        BinaryPrimitives.WriteInt32LittleEndian(head, size);
        head[4] = type;
        if (!payload.IsEmpty)
            _bodies.Add(new WireBody(ClientConnection.FrameHeader, payload));
        AddFrame(head, size);
    }

    /// <summary>Queues a frame, with its bodies between the parts of its head. Many small bodies thus form one piece.</summary>
    private void AddFrame(ReadOnlySpan<byte> head, long size)
    {
        int done = 0;
        foreach (WireBody body in _bodies)
        {
            Copy(head[done..body.At]);
            AddBody(body.Content);
            done = body.At;
        }
        Copy(head[done..]);
        QueueCopied();
        _bodies.Clear();
        _frames++;
        _bytes += size;
        _queued += size;
    }

    private void AddBody(ReadOnlyMemory<byte> content)
    {
        if (content.Length <= CopyUpTo || !MemoryMarshal.TryGetArray(content, out ArraySegment<byte> array))
        {
            Copy(content.Span);
            return;
        }
        QueueCopied();
        BodyPool.Share(content);
        _segments.Add(new SendSegment(array.Array!, array.Offset, array.Count, null, content));
    }

    private void Copy(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            if (_block.Free == 0)
            {
                QueueCopied();
                _block = _free.TryPop(out SendBlock? free) ? free : new SendBlock(_block.NextSize);
            }
            int count = Math.Min(bytes.Length, _block.Free);
            bytes[..count].CopyTo(_block.Bytes.AsSpan(_block.Used));
            _block.Used += count;
            _copied += count;
            bytes = bytes[count..];
        }
    }

    private void QueueCopied()
    {
        (SendBlock block, int offset, int count) = (_block, _block.Used - _copied, _copied);
        _copied = 0;
        if (count == 0)
            return;
        block.Outstanding += count;
        if (_segments.Count > 0 && _segments.Last is var last && last.Block == block && last.Offset + last.Count == offset)
            _segments.Last = last with { Count = last.Count + count };
        else
            _segments.Add(new SendSegment(block.Bytes, offset, count, block));
    }

    private void Release(in SendSegment segment)
    {
        if (segment.Block is not { } block)
        {
            BodyPool.Return(segment.Body[..segment.Count]);
            return;
        }
        block.Outstanding -= segment.Count;
        if (block.Outstanding > 0)
            return;
        block.Used = 0;
        if (block != _block && block.Bytes.Length == SendBlock.SizeMax && _free.Count < FreeBlocksMax)
            _free.Push(block);
    }
}
