using Aurigraph.Calibration.Clocks;

namespace Aurigraph.Calibration.Kernels;

/// <summary>Looks up keys in a hash table: branches and dependent reads, as in most code of a node. The table exceeds the first-level cache
/// but fits the second, so that other programs matter little.</summary>
internal sealed class LookupKernel : IKernel
{
    private const int Entries = 4_000;
    private const int Lookups = 4_000;
    private const long SliceNs = 2_000_000;

    private readonly Dictionary<uint, uint> _next = [];
    private uint _key;

    /// <summary>Fills the table with a cycle: the value of each key is the next key.</summary>
    public LookupKernel()
    {
        uint key = 0;
        for (int i = 1; i < Entries; i++)
            key = _next[key] = unchecked((key * 1_664_525) + 1_013_904_223);
        _next[key] = 0;
    }

    /// <inheritdoc/>
    public string Key => "lookup";

    /// <inheritdoc/>
    public double Sample() => RepeatedTiming.ProcessorTime(LookUp, SliceNs) / Lookups;

    private void LookUp()
    {
        for (int i = 0; i < Lookups; i++)
            _key = _next[_key];
    }
}
