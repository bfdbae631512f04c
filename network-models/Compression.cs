using Aurigraph.Units;

namespace Aurigraph.NetworkModels;

/// <summary>Compression of messages on the wire.</summary>
/// <param name="Above">Size from which messages are compressed.</param>
/// <param name="Ratio">Size after compression relative to the size before, in (0, 1]. It does not apply to signatures and hashes.</param>
public sealed record Compression(ByteCount Above, double Ratio)
{
    /// <summary>The ratio for a whole message, from <see cref="Ratio"/> to 1.</summary>
    /// <param name="randomShare">The share of its bytes that are signatures or hashes, from 0 to 1.</param>
    public double RatioWith(double randomShare) => randomShare + ((1 - randomShare) * Ratio);
}
