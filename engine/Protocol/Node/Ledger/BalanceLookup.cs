using Aurigraph.Applications;
using Aurigraph.Node.Transactions;

namespace Aurigraph.Node.Ledger;

/// <summary>A look-up of the accounts that some batches refer to and the ledger does not hold in memory.</summary>
/// <param name="serial">Serial number of the look-up, from 1.</param>
/// <param name="accounts">The account numbers in ascending order, without duplicates.</param>
/// <param name="width">The <see cref="AccountSettings.Width"/>.</param>
internal sealed class BalanceLookup(long serial, long[] accounts, int width = 1)
{
    /// <summary>Serial number of the look-up, from 1.</summary>
    public long Serial { get; } = serial;

    /// <summary>The account numbers in ascending order, without duplicates.</summary>
    public ReadOnlyMemory<long> Accounts { get; } = accounts;

    /// <summary>The numbers of each account, in the same order. Valid once the store has answered.</summary>
    public Memory<long> Balances { get; } = new long[width * accounts.Length];

    /// <summary>Returns the existing accounts that transactions refer to, in ascending order and without duplicates.</summary>
    /// <param name="batches">The concatenated transactions of each batch.</param>
    /// <param name="size">Size of a plain transfer in bytes.</param>
    /// <param name="settings">Defines which accounts exist.</param>
    /// <param name="isHeld">Returns whether the ledger holds an account in memory; such accounts are left out.</param>
    public static long[] AccountsIn(List<ReadOnlyMemory<byte>> batches, int size, AccountSettings settings, Func<long, bool> isHeld)
    {
        long[] named = new long[2 * batches.Sum(content => content.Length / size)];
        int count = 0;
        foreach (ReadOnlyMemory<byte> content in batches)
        {
            bool hasCalls = false;
            var transfers = new TransferReader(content.Span, size);
            while (transfers.TryRead(out Transfer transfer))
            {
                hasCalls |= Call.IsMarked(transfer);
                // A call uses a nonce of its signer even if it is malformed, or does not name that account.
                if (!Call.IsMarked(transfer) || settings.HasNonces)
                    Name(transfer.From);
                if (!Call.IsMarked(transfer))
                    Name(transfer.To);
            }
            if (hasCalls)
                NameCalls(content.Span);
        }
        Array.Sort(named, 0, count);
        int distinct = 0;
        for (int i = 0; i < count; i++)
        {
            if (i == 0 || named[i] != named[i - 1])
                named[distinct++] = named[i];
        }
        return named[..distinct];

        void NameCalls(ReadOnlySpan<byte> content)
        {
            foreach (Range range in new TransactionRanges(content, size))
            {
                if (!Call.TryRead(content[range], settings.Count, out Transaction call))
                    continue;
                foreach (int account in call.Writes)
                    Name(account);
                foreach (int account in call.Reads)
                    Name(account);
            }
        }

        void Name(long account)
        {
            if ((ulong)account >= (ulong)settings.Count || isHeld(account))
                return;
            if (count == named.Length)
                Array.Resize(ref named, (2 * count) + 1);
            named[count++] = account;
        }
    }
}
