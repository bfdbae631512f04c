using Aurigraph.Storage.Records;
using Aurigraph.Units;

namespace Aurigraph.Storage.Segments;

/// <summary>Reads a file from front to back through one buffer.</summary>
internal sealed class FileWindow(IFile file, NodeConstants constants)
{
    private readonly byte[] _buffer = new byte[Math.Clamp(file.Length, 1, constants.Of(NodeConstant.ScanBufferBytes, 1 << 20))];
    private long _start;
    private int _length;

    /// <summary>Length of the file, bytes.</summary>
    public long FileLength { get; } = file.Length;

    /// <summary>Reads up to <paramref name="most"/> bytes at an offset: fewer at the end of the file or of the buffer, and none only past
    /// the end of the file.</summary>
    public ReadOnlySpan<byte> At(long offset, long most)
    {
        if (offset < _start || offset >= _start + _length)
        {
            _start = offset;
            _length = file.Read(_buffer, offset);
        }
        int from = (int)(offset - _start);
        return _buffer.AsSpan(from, (int)Math.Min(_length - from, most));
    }

    /// <summary>Copies bytes from an offset.</summary>
    /// <returns>Whether the file has enough bytes.</returns>
    public bool TryCopy(long offset, Span<byte> target)
    {
        while (!target.IsEmpty)
        {
            ReadOnlySpan<byte> part = At(offset, target.Length);
            if (part.IsEmpty)
                return false;
            part.CopyTo(target);
            target = target[part.Length..];
            offset += part.Length;
        }
        return true;
    }

    /// <summary>Computes the CRC-32C of a part of the file.</summary>
    /// <returns>The checksum; null if the file is too short.</returns>
    public uint? CrcOf(long offset, long length)
    {
        uint crc = Crc32C.Empty;
        while (length > 0)
        {
            ReadOnlySpan<byte> part = At(offset, length);
            if (part.IsEmpty)
                return null;
            crc = Crc32C.Append(crc, part);
            offset += part.Length;
            length -= part.Length;
        }
        return crc;
    }
}
