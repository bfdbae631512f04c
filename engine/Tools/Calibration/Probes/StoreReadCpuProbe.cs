namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time of looking up an account in the state store when its block is in the cache.</summary>
internal sealed class StoreReadCpuProbe(StoreReads reads) : ICostProbe
{
    /// <inheritdoc/>
    public string Key => "storeReadCpu";

    /// <inheritdoc/>
    public string Source => "measured: lookup of an account in RocksDB together with 63 others, with its block in the cache";

    /// <summary>Not covered: sorting accounts and handing them to other threads.</summary>
    public double Substitute => 0.2;

    /// <inheritdoc/>
    public double Sample() => reads.SampleHit();

    /// <inheritdoc/>
    public void Dispose()
    {
        // The stores belong to the caller.
    }
}
