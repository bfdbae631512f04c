using Aurigraph.Node.Calls;
using Aurigraph.Node.Records;

namespace Aurigraph.Live.Export;

/// <summary>The records that the calls of one round of the export name. Not thread-safe.</summary>
internal sealed class RoundRecords : IRecordAccess
{
    private Dictionary<string, byte[]> _found = [];

    /// <summary>The records that the round has changed, with null for a deletion.</summary>
    public Dictionary<string, byte[]?> Changed { get; } = new(StringComparer.Ordinal);

    /// <summary>What those changes add to the hash of the ledger's state, modulo 2^64.</summary>
    public ulong HashChange { get; private set; }

    /// <summary>Begins a round with the records that were found in the database.</summary>
    public void Begin(Dictionary<string, byte[]> found)
    {
        (_found, HashChange) = (found, 0);
        Changed.Clear();
    }

    /// <inheritdoc/>
    public byte[]? Get(string key) => Changed.TryGetValue(key, out byte[]? changed) ? changed : _found.GetValueOrDefault(key);

    /// <inheritdoc/>
    public void Put(string key, byte[]? value)
    {
        HashChange += RecordTotals.Of(key, value).Hash - RecordTotals.Of(key, Get(key)).Hash;
        Changed[key] = value;
    }
}
