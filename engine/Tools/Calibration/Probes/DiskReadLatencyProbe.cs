using Aurigraph.Calibration.Clocks;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Probes;

/// <summary>The latency of reading a random block from an otherwise idle disk, after dropping the file from the page cache, which works
/// only on Linux. Elapsed time, so other users of the disk matter.</summary>
internal sealed class DiskReadLatencyProbe : ICostProbe
{
    private const int Block = 4_096;
    private const int Blocks = 4_096;
    private const int Reads = 20;
    // A large stride, so that reading one block does not also read the next.
    private const int Stride = 1_531;

    private readonly DiskFile _file;
    private readonly byte[] _block = SampleTransaction.Bytes(0, Block);
    private int _next = 1;

    /// <summary>Writes the file.</summary>
    /// <exception cref="IOException">The file cannot be created.</exception>
    public DiskReadLatencyProbe(string folder)
    {
        _file = new DiskFile(folder, "read");
        for (int i = 0; i < Blocks; i++)
            _file.Write(_block, (long)i * Block);
        _file.Sync();
    }

    /// <inheritdoc/>
    public string Key => "diskReadLatency";

    /// <inheritdoc/>
    public string Source =>
        $"measured: random reads of {Block} B after dropping the file from the page cache, median of {Reads}; " +
        "caches of the disk or of a virtualisation host may have answered";

    /// <inheritdoc/>
    public double Substitute => 0.2;

    /// <inheritdoc/>
    public double Sample()
    {
        _file.DropFromCache();
        double[] times = new double[Reads];
        for (int i = 0; i < Reads; i++)
        {
            times[i] = RepeatedTiming.ElapsedTime(() => _file.Read(_block, (long)_next * Block));
            _next = (_next + Stride) % Blocks;
        }
        return Quantile.Median(times);
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();
}
