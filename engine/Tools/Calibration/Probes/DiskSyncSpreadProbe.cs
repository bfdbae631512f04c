using Aurigraph.Calibration.Clocks;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Probes;

/// <summary>How much the times of syncs vary: the sigma of the lognormal distribution with their median and 95th percentile.</summary>
internal sealed class DiskSyncSpreadProbe(string folder) : ICostProbe
{
    private const int Block = 4_096;
    private const int Blocks = 60;

    /// <summary>The 95th percentile of the standard normal distribution.</summary>
    private const double Sigmas = 1.645;

    private readonly DiskFile _file = new(folder, "spread");
    private readonly byte[] _block = SampleTransaction.Bytes(0, Block);
    private long _end;

    /// <inheritdoc/>
    public string Key => "diskSyncSpread";

    /// <inheritdoc/>
    public string Source => $"measured: median and 95th percentile of {Blocks} syncs";

    /// <inheritdoc/>
    public double Substitute => 0;

    /// <inheritdoc/>
    public double Sample()
    {
        double[] times = [.. Enumerable.Range(0, Blocks).Select(_ => RepeatedTiming.ElapsedTime(Append))];
        return Math.Log(Quantile.Of(times, 0.95) / Quantile.Median(times)) / Sigmas;
    }

    /// <inheritdoc/>
    public void Dispose() => _file.Dispose();

    private void Append()
    {
        _file.Write(_block, _end);
        _end += Block;
        _file.Sync();
    }
}
