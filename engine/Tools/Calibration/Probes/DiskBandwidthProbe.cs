using Aurigraph.Calibration.Clocks;

namespace Aurigraph.Calibration.Probes;

/// <summary>The bandwidth of large durable writes. Elapsed time, so other users of the disk matter.
/// <para>Each sample writes new space, as a growing log does. A virtual disk can overwrite its blocks half again as fast.</para></summary>
internal sealed class DiskBandwidthProbe(string folder) : ICostProbe
{
    private const int Block = 1 << 20;
    private const int Blocks = 32;

    private readonly DiskFile _file = new(folder, "bandwidth");
    private readonly byte[] _block = SampleTransaction.Bytes(0, Block);
    private long _end;

    /// <inheritdoc/>
    public string Key => "diskBandwidth";

    /// <inheritdoc/>
    public string Source => $"measured: {Blocks} MiB appended and synced";

    /// <inheritdoc/>
    public double Substitute => 0.1;

    /// <inheritdoc/>
    public double Sample() => (double)Block * Blocks / RepeatedTiming.ElapsedTime(Fill) * 1e9;

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private void Fill()
    {
        for (int i = 0; i < Blocks; i++, _end += Block)
            _file.Write(_block, _end);
        _file.Sync();
    }
}
