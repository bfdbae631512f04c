namespace Aurigraph.Calibration.Kernels;

/// <summary>The kernel that costs are compared with: SHA-256 over 1 MiB, then a copy of 1 MiB.</summary>
internal sealed class ReferenceKernel
{
    private const int Length = 1 << 20;

    private readonly Sha256Kernel _hash = new();
    private readonly CopyKernel _copy = new();
    private readonly List<double> _hashes = [];
    private readonly List<double> _copies = [];

    /// <summary>Times of all runs so far, nanoseconds.</summary>
    public IReadOnlyCollection<double> Times => [.. _hashes.Zip(_copies, Run)];

    /// <summary>Measures one run, nanoseconds.</summary>
    public double Sample()
    {
        _hashes.Add(_hash.Sample());
        _copies.Add(_copy.Sample());
        return Run(_hashes[^1], _copies[^1]);
    }

    private static double Run(double hash, double copy) => (hash + copy) * Length;
}
