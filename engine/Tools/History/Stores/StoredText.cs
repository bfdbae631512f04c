using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using Aurigraph.Reports.Comparison;

namespace Aurigraph.History.Stores;

/// <summary>Compresses documents: a summary shrinks to a tenth.</summary>
internal static class StoredText
{
    /// <summary>The header and the trailer of gzip. The trailer ends with the length of the text (RFC 1952, 2.3.1).</summary>
    private const int FrameBytes = 18;

    /// <summary>The text as compressed UTF-8.</summary>
    public static byte[] Compress(string text)
    {
        using var bytes = new MemoryStream();
        using (var packed = new GZipStream(bytes, CompressionLevel.Optimal))
            packed.Write(Encoding.UTF8.GetBytes(text));
        return bytes.ToArray();
    }

    /// <summary>The text of compressed bytes.</summary>
    /// <exception cref="InvalidDataException">The bytes are damaged, or the text is longer than any result.</exception>
    public static string Expand(byte[] bytes)
    {
        using var packed = new GZipStream(new MemoryStream(bytes), CompressionMode.Decompress);
        using var text = new MemoryStream();
        byte[] block = new byte[1 << 16];
        for (int count = packed.Read(block); count > 0; count = packed.Read(block))
        {
            if (text.Length + count > ResultFile.BytesMax)
                throw new InvalidDataException($"a result is longer than {ResultFile.BytesMax} bytes");
            text.Write(block, 0, count);
        }
        // GZipStream checks nothing if its input ends early. Before .NET 11, it wrote no bytes at all for an empty text.
        if (bytes.Length > 0 && (bytes.Length < FrameBytes || BinaryPrimitives.ReadUInt32LittleEndian(bytes.AsSpan(^4)) != text.Length))
            throw new InvalidDataException("a stored text ends early");
        return Encoding.UTF8.GetString(text.GetBuffer(), 0, (int)text.Length);
    }
}
