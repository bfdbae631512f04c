namespace Aurigraph.Calibration.Probes;

/// <summary>The additional CPU time of a lookup in the state store for each block that is not in the cache: the system call, suspending and
/// waking the thread, the checksum, and adding the block to the cache.</summary>
internal sealed class StoreMissCpuProbe(StoreReads reads) : ICostProbe
{
    /// <inheritdoc/>
    public string Key => "storeMissCpu";

    /// <inheritdoc/>
    public string Source =>
        "measured: CPU time of four threads that look up accounts in RocksDB with a cache that holds few of them, " +
        "minus cached lookups, per block read";

    /// <summary>Not covered: the deeper levels of a large store.</summary>
    public double Substitute => 0.2;

    /// <inheritdoc/>
    public double Sample() => reads.SampleMiss();

    /// <inheritdoc/>
    public void Dispose()
    {
        // The stores belong to the caller.
    }
}
