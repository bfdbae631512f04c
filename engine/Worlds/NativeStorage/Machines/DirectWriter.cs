using System.Diagnostics;
using System.Numerics;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Aurigraph.Storage.Machines;

/// <summary>Appends with direct I/O on Linux. The system takes only whole blocks from aligned memory, so the bytes pass through a buffer,
/// and the block in which the last write ended is written again, as the page cache would do.</summary>
/// <remarks>A file system or a device that refuses direct I/O gets the same writes through the page cache.</remarks>
internal sealed class DirectWriter : IDirectWriter
{
    private const int BlockBytes = IDirectWriter.BlockBytes;

    /// <summary>The device gets this much at a time, which is enough to keep a fast volume busy.</summary>
    private const int BufferBytesMax = 2 << 20;

    // EINVAL, the same on x86-64 and arm64.
    private const int InvalidArgument = 22;

    // The bytes from the start of the block in which the kept bytes end, up to that end.
    private readonly byte[] _tail = new byte[BlockBytes];

    private Memory<byte> _buffer;
    private SafeFileHandle? _file;
    private bool _isDirect;
    private long _end;

    /// <inheritdoc/>
    public void Begin(string path)
    {
        Dispose();
        _file = File.OpenHandle(path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete);
        (_end, _isDirect) = (0, FileCalls.TrySetDirect(_file, isDirect: true));
    }

    /// <inheritdoc/>
    public long Write(IReadOnlyList<ReadOnlyMemory<byte>> pieces, long keptBytes)
    {
        int filled = (int)(_end % BlockBytes);
        long offset = _end - filled;
        Span<byte> buffer = BufferFor(filled + pieces.Sum(piece => (long)piece.Length));
        _tail.AsSpan(0, filled).CopyTo(buffer);
        _end += keptBytes;
        long waited = 0;
        foreach (ReadOnlyMemory<byte> piece in pieces)
        {
            for (ReadOnlySpan<byte> rest = piece.Span; !rest.IsEmpty;)
            {
                if (filled == buffer.Length)
                {
                    waited += WriteBlocks(buffer, offset);
                    (offset, filled) = (offset + filled, 0);
                }
                int count = Math.Min(rest.Length, buffer.Length - filled);
                rest[..count].CopyTo(buffer[filled..]);
                rest = rest[count..];
                filled += count;
            }
        }
        return waited + WriteBlocks(buffer[..filled], offset);
    }

    /// <inheritdoc/>
    public void Dispose() => _file?.Dispose();

    /// <summary>The buffer grows with the writes, so that a node with a light load keeps a small one.</summary>
    private Span<byte> BufferFor(long bytes)
    {
        int wanted = (int)Math.Min(BufferBytesMax, BitOperations.RoundUpToPowerOf2((ulong)Math.Max(BlockBytes, bytes)));
        if (_buffer.Length < wanted)
        {
            byte[] pinned = GC.AllocateUninitializedArray<byte>(wanted + BlockBytes, pinned: true);
            int misalignment = (int)(Marshal.UnsafeAddrOfPinnedArrayElement(pinned, 0) % BlockBytes);
            _buffer = pinned.AsMemory(BlockBytes - misalignment, wanted);
        }
        return _buffer.Span;
    }

    private long WriteBlocks(ReadOnlySpan<byte> blocks, long offset)
    {
        long tailAt = _end - (_end % BlockBytes) - offset;
        if (tailAt >= 0 && tailAt < blocks.Length)
            blocks.Slice((int)tailAt, (int)(_end % BlockBytes)).CopyTo(_tail);
        long began = Stopwatch.GetTimestamp();
        try
        {
            RandomAccess.Write(_file!, blocks, offset);
        }
        catch (IOException refusal) when (_isDirect && refusal.HResult == InvalidArgument)
        {
            // The device has larger blocks, or a limit on the size of files has cut the write short.
            _isDirect = !FileCalls.TrySetDirect(_file!, isDirect: false);
            RandomAccess.Write(_file!, blocks, offset);
        }
        return _isDirect ? (long)Stopwatch.GetElapsedTime(began).TotalNanoseconds : 0;
    }
}
