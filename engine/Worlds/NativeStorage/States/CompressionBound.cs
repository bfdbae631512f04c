using System.IO.Compression;

namespace Aurigraph.Storage.States;

/// <summary>Estimates how small a database can make some data. The estimate is rather too low, so that a node refuses no snapshot that
/// would fit.</summary>
internal static class CompressionBound
{
    /// <summary>Brotli's fastest setting over a whole sample still beats Snappy over single blocks.</summary>
    private const int Quality = 1, WindowBits = 16;

    /// <summary>The compressed size relative to the size of the sample, from 0 to 1.</summary>
    public static double ShareOf(ReadOnlySpan<byte> sample) =>
        !sample.IsEmpty && BrotliEncoder.TryCompress(sample, new byte[sample.Length], out int compressed, Quality, WindowBits)
            ? (double)compressed / sample.Length : 1;
}
