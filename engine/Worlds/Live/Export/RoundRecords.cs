using Aurigraph.Node.Calls;
using Aurigraph.Node.Records;

namespace Aurigraph.Live.Export;

/// <summary>The records that the calls of one round of the export name. Not thread-safe.</summary>
internal sealed class RoundRecords : IRecordAccess
{
    private Dictionary<string, byte[]> _found = [];
    private Func<string, byte[]?> _read = _ => null;

    /// <summary>The records that the round has changed, with null for a deletion.</summary>
    public Dictionary<string, byte[]?> Changed { get; } = new(StringComparer.Ordinal);

    /// <summary>What those changes add to the hash of the ledger's state, modulo 2^64.</summary>
    public ulong HashChange { get; private set; }

    /// <summary>Begins a round with the records that were found in the database.</summary>
    /// <param name="found">The records; some may be <see cref="LookupRoom.Unread"/>.</param>
    /// <param name="read">Reads one of those.</param>
    public void Begin(Dictionary<string, byte[]> found, Func<string, byte[]?> read)
    {
        (_found, _read, HashChange) = (found, read, 0);
        Changed.Clear();
    }

    /// <inheritdoc/>
    public byte[]? Get(string key) => Changed.TryGetValue(key, out byte[]? changed) ? changed : _found.GetValueOrDefault(key);

    /// <inheritdoc/>
    public byte[]? ReadNow(string key) => _read(key);

    /// <inheritdoc/>
    public void Put(string key, byte[]? value)
    {
        byte[]? old = Get(key);
        HashChange += RecordTotals.Of(key, value).Hash - RecordTotals.Of(key, old == LookupRoom.Unread ? ReadNow(key) : old).Hash;
        Changed[key] = value;
    }
}
