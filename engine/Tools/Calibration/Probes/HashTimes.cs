using Aurigraph.Calibration.Clocks;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Calibration.Probes;

/// <summary>Splits the time of a digest into a constant and a time per byte.</summary>
internal sealed class HashTimes
{
    private const int Short = 256;
    private const int Long = 256 * 1024;
    private const int ShortRuns = 64;
    private const long SliceNs = 4_000_000;

    private readonly byte[] _bytes = SampleTransaction.Bytes(0, Long);

    /// <summary>Measures both parts, nanoseconds.</summary>
    public (double ConstantNs, double PerByteNs) Sample()
    {
        double longNs = RepeatedTiming.ProcessorTime(() => BatchDigest.Blake3Of(_bytes), SliceNs);
        double shortNs = RepeatedTiming.ProcessorTime(HashShort, SliceNs) / ShortRuns;
        double perByteNs = (longNs - shortNs) / (Long - Short);
        return (Math.Max(0, shortNs - (Short * perByteNs)), perByteNs);
    }

    private void HashShort()
    {
        for (int i = 0; i < ShortRuns; i++)
            BatchDigest.Blake3Of(_bytes.AsSpan(i * Short, Short));
    }
}
