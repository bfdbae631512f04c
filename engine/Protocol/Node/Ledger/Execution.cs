using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Ledger;

/// <summary>The execution of a batch, without transactions that were already executed.</summary>
/// <param name="body">The batch.</param>
/// <param name="size">Size of one transaction in bytes.</param>
internal sealed class Execution(BatchBody body, int size)
{
    /// <summary>The batch as it is in the log, with all transactions.</summary>
    public BatchBody Body { get; } = body;

    /// <summary>Size of one transaction in bytes.</summary>
    public int Size { get; } = size;

    /// <summary>The transactions to execute, concatenated; empty if they are not materialised.</summary>
    public ReadOnlyMemory<byte> Content { get; private set; } = body.Payload.Content;

    /// <summary>Number of transactions that are left out.</summary>
    public int Repeated => Skipped.Count;

    /// <summary>Their positions in <see cref="Body"/>, in ascending order.</summary>
    public List<int> Skipped { get; } = [];

    /// <summary>The positions in <see cref="Content"/> of those that had no effect, in ascending order.</summary>
    public List<int> Failed { get; } = [];

    /// <summary>The result of each transaction in <see cref="Body"/>; empty unless this node has admitted them.</summary>
    public TransferResult[] Results { get; set; } = [];

    /// <summary>The status of the nonce of each transaction in <see cref="Body"/>; empty unless nonces are ordered.</summary>
    public ReadOnlyMemory<NonceStatus> Nonces { get; private set; }

    /// <summary>The code of the deployments in <see cref="Content"/>, in order; empty before <see cref="FindDeployments"/>.</summary>
    public ReadOnlyMemory<byte>[] Deployed { get; private set; } = [];

    /// <summary>Finds the deployments among the transactions that are not left out.</summary>
    public void FindDeployments()
    {
        List<ReadOnlyMemory<byte>>? found = null;
        ReadOnlySpan<byte> all = Content.Span;
        for (int at = 0; Size > Transfer.MinSize && at + Size <= all.Length; at += Size)
        {
            if (ContractDeployment.IsMarked(all[at..]) && ContractDeployment.CodeOf(all.Slice(at, Size)).Length is > 0 and var length)
                (found ??= []).Add(Content.Slice(at + Transfer.MinSize, length));
        }
        Deployed = found?.ToArray() ?? [];
    }

    /// <summary>Leaves out transactions that were already executed, and remembers the others as executed.</summary>
    public void SkipRepeated(RecentTransfers recent) => Skip(recent, null);

    /// <summary>Leaves out transactions whose nonce is not new for their payer, and marks the nonces of the others as used.</summary>
    public void SkipUsedNonces(AccountBook accounts)
    {
        var statuses = new NonceStatus[Content.Length / Size];
        var transfers = new TransferReader(Content.Span, Size);
        for (int i = 0; transfers.TryRead(out Transfer transfer); i++)
        {
            accounts.FetchNonces(transfers.NewBlock);
            statuses[i] = accounts.UseNonce(transfer);
        }
        Nonces = statuses;
        if (Array.Exists(statuses, s => s != NonceStatus.New))
            Skip(null, statuses);
    }

    private void Skip(RecentTransfers? recent, NonceStatus[]? statuses)
    {
        ReadOnlySpan<byte> all = Body.Payload.Content.Span;
        byte[]? kept = null;
        int length = 0;
        var transfers = new TransferReader(all, Size);
        for (int at = 0; transfers.TryRead(out Transfer transfer); at += Size)
        {
            bool isNew = recent?.TryAdd(transfer) ?? statuses![at / Size] == NonceStatus.New;
            if (!isNew && kept is null)
            {
                kept = all.ToArray();
                length = at;
            }
            if (!isNew)
                Skipped.Add(at / Size);
            if (!isNew || kept is null)
                continue;
            all.Slice(at, Size).CopyTo(kept.AsSpan(length));
            length += Size;
        }
        if (kept is not null)
            Content = kept.AsMemory(0, length);
    }
}
