using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Probes;

/// <summary>The state store of a node with the defaults of scenarios.</summary>
internal static class SampleStore
{
    /// <summary>The default cache, write buffers, filters and compression.</summary>
    public static StateStoreSettings Settings { get; } = new()
    {
        Cache = new ByteCount(200_000_000),
        WriteBuffer = new ByteCount(64_000_000),
        WriteBuffers = 2,
        BloomFilterBits = 10,
        IsCompressed = true,
    };
}
