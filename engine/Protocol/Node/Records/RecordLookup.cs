using Aurigraph.Applications;
using Aurigraph.Applications.Records;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Records;

/// <summary>A look-up of the records that some batches name and the ledger does not hold in memory.</summary>
/// <param name="Serial">Serial number of the look-up, from 1.</param>
/// <param name="Last">The last entry of those batches.</param>
/// <param name="Keys">The keys, without duplicates.</param>
internal sealed record RecordLookup(long Serial, LogIndex Last, string[] Keys)
{
    /// <summary>The values, in the same order. Valid once the store has answered.</summary>
    public byte[]?[] Values { get; } = new byte[]?[Keys.Length];

    /// <summary>The keys that a transaction names; none if they are beyond the limits, because it is then invalid.</summary>
    public static string[] KeysOf(ReadOnlySpan<byte> transaction, long accounts, RecordLimits limits) =>
        Call.HasKeys(transaction) && Call.TryRead(transaction, accounts, out Transaction call) && limits.ProblemOf(call) is null
            ? [.. call.WriteKeys, .. call.ReadKeys] : [];
}
