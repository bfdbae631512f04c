using Aurigraph.Units;

namespace Aurigraph.Node.Operations;

/// <summary>An operation on the replicated key-value store. Immutable.</summary>
/// <param name="Client">The client. Client and number identify the operation (Raft paper, section 8).</param>
/// <param name="Number">Ascending number of the operation within its client. A retry has the same number.</param>
/// <param name="Kind">The kind of operation.</param>
/// <param name="Key">The key.</param>
/// <param name="Value">The value to set or append; null for a read, or to remove the key.</param>
/// <param name="Expected">The value that a compare-and-set expects; null if the key must not exist.</param>
public sealed record StoreOperation(
    int Client, long Number, StoreOperationKind Kind, string Key, string? Value = null, string? Expected = null)
{
    /// <summary>A hash that is equal for equal operations, in every process.</summary>
    public ulong TraceHash
    {
        get
        {
            ulong hash = StableHash.Mix(StableHash.Mix(StableHash.Empty, Client), Number);
            hash = StableHash.Mix(StableHash.Mix(hash, (long)Kind), StableHash.Of(Key));
            return StableHash.Mix(StableHash.Mix(hash, HashOf(Value)), HashOf(Expected));
        }
    }

    /// <summary>Returns a hash that differs between null and an empty text.</summary>
    internal static ulong HashOf(string? text) => text is null ? 0 : StableHash.Of(text);
}
