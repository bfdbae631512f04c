using Aurigraph.Applications;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Storage.Folders;

/// <summary>Says how a stored batch contradicts some settings, as a clause; null if it does not. Pure.</summary>
/// <param name="wanted">The settings.</param>
internal sealed class BatchEvidence(LedgerSettings wanted)
{
    private int TransferBytes => (int)wanted.TransactionBytes;

    /// <summary>Whether a batch is as large as its number of plain transfers. One with calls need not be.</summary>
    public bool HasSizeOfTransfers(BatchReference batch) => batch.Bytes == batch.Count * wanted.TransactionBytes;

    /// <summary>Checks that a body splits into as many transactions as its batch has.</summary>
    public string? AgainstSize(BatchReference batch, byte[] body) =>
        new TransactionRanges(body, TransferBytes).Measure() == (batch.Count, batch.Bytes) ? null : OtherSize(batch);

    /// <summary>Describes a batch that is known not to fit.</summary>
    public string OtherSize(BatchReference batch) =>
        $"a stored batch has {batch.Bytes / batch.Count} bytes per transaction, but `workload.transactionSize: "
        + $"{wanted.TransactionSize}B` and `crypto.scheme: {wanted.Scheme}` make transfers of {wanted.TransactionBytes}";

    /// <summary>Checks the signature of the first transaction of a body that has the right size.</summary>
    public string? AgainstSignature(byte[] body) =>
        wanted.IsSigned is { } isSigned && !isSigned(body.AsMemory(0, Call.LengthOfFirst(body, TransferBytes)))
            ? $"the stored transactions were not signed with `crypto.scheme: {wanted.Scheme}` and `seed: {wanted.Seed}`"
            : null;

    /// <summary>Checks that all accounts in a body exist. The endpoints admit no transaction with another one.</summary>
    public string? AgainstAccounts(byte[] body)
    {
        foreach (Range range in new TransactionRanges(body, TransferBytes))
        {
            long highest = HighestAccountOf(body.AsSpan(range));
            if (highest >= wanted.Accounts.Count)
                return OtherAccounts($"the log has a transaction of account {highest}");
        }
        return null;
    }

    /// <summary>Sets a finding about the accounts against the scenario.</summary>
    public string OtherAccounts(string found) => $"{found}, but the scenario has `workload.accounts.count: {wanted.Accounts.Count}`";

    private static long HighestAccountOf(ReadOnlySpan<byte> transaction)
    {
        if (Call.TryRead(transaction, long.MaxValue, out Transaction call))
        {
            int[] named = [call.Signer, .. call.Writes, .. call.Reads];
            return named.Max();
        }
        var transfer = Transfer.Read(transaction);
        return Math.Max(transfer.From, transfer.To);
    }
}
