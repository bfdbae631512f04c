namespace Aurigraph.Storage.Segments;

/// <summary>Collects the bytes of the next write to a file. Joins small pieces in a buffer, because pinning a piece and passing it to the
/// system costs more than copying it. Large pieces are not copied. Not thread-safe.</summary>
/// <param name="segmentBytes">Size of a segment, bytes. No usual write is larger.</param>
internal sealed class StagedBytes(long segmentBytes)
{
    private const int CopyUpTo = 4096;
    private const int BufferBytes = 1 << 18;

    private readonly List<ReadOnlyMemory<byte>> _pieces = [];
    private readonly byte[] _buffer = segmentBytes < BufferBytes
        ? new byte[segmentBytes] : GC.AllocateUninitializedArray<byte>(BufferBytes, pinned: true);

    // The part of the buffer that is filled but not yet among the pieces.
    private int _start;
    private int _end;

    /// <summary>Adds bytes, which must not change until they are written.</summary>
    public void Add(ReadOnlyMemory<byte> bytes)
    {
        if (bytes.Length <= Math.Min(CopyUpTo, _buffer.Length - _end))
        {
            bytes.Span.CopyTo(Reserve(bytes.Length));
            return;
        }
        EndPiece();
        _pieces.Add(bytes);
    }

    /// <summary>Adds room, which the caller must fill.</summary>
    public Span<byte> Reserve(int length)
    {
        if (length <= _buffer.Length - _end)
        {
            _end += length;
            return _buffer.AsSpan(_end - length, length);
        }
        byte[] room = GC.AllocateUninitializedArray<byte>(length);
        EndPiece();
        _pieces.Add(room);
        return room;
    }

    /// <summary>Returns all bytes, in pieces that are valid until <see cref="Clear"/>.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> Finish()
    {
        EndPiece();
        return _pieces;
    }

    /// <summary>Forgets the bytes.</summary>
    public void Clear()
    {
        _pieces.Clear();
        _start = _end = 0;
    }

    private void EndPiece()
    {
        if (_end > _start)
            _pieces.Add(_buffer.AsMemory(_start.._end));
        _start = _end;
    }
}
