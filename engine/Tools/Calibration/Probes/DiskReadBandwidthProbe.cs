using Aurigraph.Calibration.Clocks;

namespace Aurigraph.Calibration.Probes;

/// <summary>The bandwidth of reading a large file after dropping it from the page cache, which works only on Linux. Elapsed time, so other
/// users of the disk matter.</summary>
internal sealed class DiskReadBandwidthProbe : ICostProbe
{
    private const int Block = 1 << 20;
    private const int Blocks = 32;

    private readonly DiskFile _file;
    private readonly byte[] _block = SampleTransaction.Bytes(0, Block);

    /// <summary>Writes the file.</summary>
    /// <exception cref="IOException">The file cannot be created.</exception>
    public DiskReadBandwidthProbe(string folder)
    {
        _file = new DiskFile(folder, "read-bandwidth");
        for (int i = 0; i < Blocks; i++)
            _file.Write(_block, (long)i * Block);
        _file.Sync();
    }

    /// <inheritdoc/>
    public string Key => "diskReadBandwidth";

    /// <inheritdoc/>
    public string Source =>
        $"measured: {Blocks} MiB read sequentially after dropping them from the page cache; " +
        "caches of a virtualisation host may have answered";

    /// <inheritdoc/>
    public double Substitute => 0.2;

    /// <inheritdoc/>
    public double Sample()
    {
        _file.DropFromCache();
        return (double)Block * Blocks / RepeatedTiming.ElapsedTime(Drain) * 1e9;
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private void Drain()
    {
        for (int i = 0; i < Blocks; i++)
            _file.Read(_block, (long)i * Block);
    }
}
