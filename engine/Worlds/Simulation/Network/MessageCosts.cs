using Aurigraph.Units;

namespace Aurigraph.Simulation.Network;

/// <summary>The CPU time that a message costs on one core, for the sender and again for the receiver: constant + per byte x size.
/// Compression adds a cost at both ends, by the size before compression. Values are doubles because costs per byte can be below a
/// nanosecond.</summary>
/// <param name="ConstantNs">Nanoseconds per message; at least 0.</param>
/// <param name="PerByteNs">Nanoseconds per byte on the wire; at least 0.</param>
public readonly record struct MessageCosts(double ConstantNs, double PerByteNs)
{
    /// <summary>Messages cost no CPU time. Use this to study the network alone.</summary>
    public static MessageCosts Free => default;

    /// <summary>The sender's cost of compression, in nanoseconds per byte before compression; at least 0.</summary>
    public double CompressPerByteNs { get; init; }

    /// <summary>The receiver's cost of decompression, in nanoseconds per byte before compression; at least 0.</summary>
    public double DecompressPerByteNs { get; init; }

    /// <summary>The CPU time of an uncompressed message of <paramref name="bytes"/>, rounded to the nearest nanosecond.</summary>
    public Duration For(long bytes) => new((long)Math.Round(ConstantNs + PerByteNs * bytes));

    /// <summary>The CPU time that the sender pays.</summary>
    /// <param name="bytes">Bytes on the wire.</param>
    /// <param name="compressedFrom">Bytes before compression; 0 when the message is not compressed.</param>
    internal Duration ToSend(long bytes, long compressedFrom) => compressedFrom == 0
        ? For(bytes)
        : new Duration((long)Math.Round(ConstantNs + (PerByteNs * bytes) + (CompressPerByteNs * compressedFrom)));

    /// <summary>The CPU time that the receiver pays.</summary>
    /// <param name="bytes">Bytes on the wire.</param>
    /// <param name="compressedFrom">Bytes before compression; 0 when the message is not compressed.</param>
    internal Duration ToReceive(long bytes, long compressedFrom) => compressedFrom == 0
        ? For(bytes)
        : new Duration((long)Math.Round(ConstantNs + (PerByteNs * bytes) + (DecompressPerByteNs * compressedFrom)));
}
