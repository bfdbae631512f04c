using System.Collections.Immutable;
using System.Security.Cryptography;

namespace Aurigraph.Node.Ledger;

/// <summary>The deployed code, by its hash. Immutable. Every checkpoint and snapshot holds all of it, so it is small. The limits are part
/// of the rules of the ledger: nodes with other limits would store other code.</summary>
public sealed class ContractStore
{
    /// <summary>Maximum number of contracts.</summary>
    public const int CountMax = 4_096;

    /// <summary>Maximum size of all code in bytes.</summary>
    public const int BytesMax = 1 << 20;

    private readonly ImmutableSortedDictionary<string, byte[]> _byHash;

    private ContractStore(ImmutableSortedDictionary<string, byte[]> byHash, int bytes) => (_byHash, Bytes) = (byHash, bytes);

    /// <summary>The store without contracts.</summary>
    public static ContractStore Empty { get; } = new(ImmutableSortedDictionary.Create<string, byte[]>(StringComparer.Ordinal), 0);

    /// <summary>Number of contracts.</summary>
    public int Count => _byHash.Count;

    /// <summary>Size of all code in bytes.</summary>
    public int Bytes { get; }

    /// <summary>All code, in the order of its hashes.</summary>
    internal IEnumerable<byte[]> Codes => _byHash.Values;

    /// <summary>Returns the hash of code: its SHA-256, as 64 hex digits in lower case.</summary>
    public static string HashOf(ReadOnlySpan<byte> code) => Convert.ToHexStringLower(SHA256.HashData(code));

    /// <summary>Returns the code with a hash; empty if there is none.</summary>
    public ReadOnlyMemory<byte> Find(string hash) => _byHash.TryGetValue(hash, out byte[]? code) ? code : [];

    /// <summary>Returns whether code is stored already, or there is room for it.</summary>
    public bool CanHold(ReadOnlySpan<byte> code) => HasRoomFor(code.Length, CountMax) || _byHash.ContainsKey(HashOf(code));

    /// <summary>Returns the store with a copy of the code; this store if the code is empty, is stored already, or does not fit.</summary>
    public ContractStore With(ReadOnlySpan<byte> code) => With(code, CountMax);

    /// <summary>The same for a ledger with another limit on the number of contracts.</summary>
    internal ContractStore With(ReadOnlySpan<byte> code, int countMax)
    {
        if (code.IsEmpty || !HasRoomFor(code.Length, countMax))
            return this;
        string hash = HashOf(code);
        return _byHash.ContainsKey(hash) ? this : new ContractStore(_byHash.Add(hash, code.ToArray()), Bytes + code.Length);
    }

    private bool HasRoomFor(int bytes, int countMax) => Count < countMax && bytes <= BytesMax - Bytes;
}
