using Aurigraph.Node.Records;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>The records of the <see cref="PlainLedger"/>, each with all its versions.</summary>
internal sealed class PlainRecords
{
    private readonly Dictionary<string, List<(long Index, byte[]? Value)>> _versions = new(StringComparer.Ordinal);

    /// <summary>The totals of the latest versions.</summary>
    public RecordTotals Totals { get; private set; }

    /// <summary>The latest value of a record; null if it does not exist.</summary>
    public byte[]? Get(string key) => _versions.GetValueOrDefault(key)?[^1].Value;

    /// <summary>Changes a record, or deletes it with null. It keeps one version for each entry, because no reader sees a part of an
    /// entry.</summary>
    public void Put(long index, string key, byte[]? value)
    {
        Totals = Totals.Minus(RecordTotals.Of(key, Get(key))).Plus(RecordTotals.Of(key, value));
        if (!_versions.TryGetValue(key, out List<(long Index, byte[]? Value)>? versions))
            _versions.Add(key, versions = [(0, null)]);
        versions.RemoveAll(version => version.Index == index);
        versions.Add((index, value));
    }

    /// <summary>The values of a record from the one that it had after an entry on.</summary>
    public IEnumerable<byte[]?> ValuesSince(string key, long index)
    {
        List<(long Index, byte[]? Value)> versions = _versions.GetValueOrDefault(key) ?? [(0, null)];
        return versions.Skip(versions.FindLastIndex(version => version.Index <= index)).Select(version => version.Value);
    }
}
