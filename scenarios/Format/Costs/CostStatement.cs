using Aurigraph.Experiment;

namespace Aurigraph.Scenarios.Costs;

/// <summary>One cost as a cost table states it.</summary>
/// <param name="Key">Its key. For signature checks, this includes the scheme: <c>verifySignature.ed25519</c>.</param>
/// <param name="Value">The value, in the unit that <see cref="Unit"/> names. An unlimited bandwidth is infinite.</param>
/// <param name="Uncertainty">Relative uncertainty, 0 to 1: the true value may be this much higher or lower. Null if not stated.</param>
/// <param name="Source">Where the value comes from; null if not stated.</param>
public sealed record CostStatement(string Key, double Value, double? Uncertainty, string? Source)
{
    /// <summary>The unit of <see cref="Value"/>: <c>nanoseconds</c>, <c>bytesPerSecond</c>, <c>perSecond</c>, <c>bytes</c> or
    /// <c>number</c>.</summary>
    public string Unit => Key switch
    {
        "diskBandwidth" or "diskReadBandwidth" => "bytesPerSecond",
        "diskReadIops" => "perSecond",
        "stateBytesPerTransaction" => "bytes",
        "verifyGroupSpeedup" or "diskQueueDepth" or "storeReadsPerTransaction" or "storeReadAhead" or "storeCompressionRatio" => "number",
        _ => NodeCostKey.All.FirstOrDefault(k => k.Name == Key)?.Unit switch
        {
            NodeCostUnit.Bytes => "bytes",
            NodeCostUnit.Number => "number",
            _ => "nanoseconds",
        },
    };
}
