using System.Buffers;
using System.Runtime.InteropServices;
using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>The execution of a batch, without transactions that were already executed.</summary>
/// <param name="body">The batch.</param>
/// <param name="size">Size of a plain transfer in bytes.</param>
/// <param name="heads">The heads of the batch, which must not change until the execution ends; null to read them here.</param>
internal sealed class Execution(BatchBody body, int size, BatchHeads? heads = null)
{
    // For each transaction in Content, its position in Body. Null until it is needed.
    private int[]? _positions;

    /// <summary>The log entry of the batch.</summary>
    public LogIndex Index { get; init; }

    /// <summary>The heads of all transactions in <see cref="Body"/>.</summary>
    public BatchHeads Heads { get; } = heads ?? new BatchHeads().Read(body.Payload.Content.Span, size);

    /// <summary>The batch as it is in the log, with all transactions.</summary>
    public BatchBody Body { get; } = body;

    /// <summary>Size of a plain transfer in bytes.</summary>
    public int Size { get; } = size;

    /// <summary>The transactions to execute, concatenated; empty if they are not materialised.</summary>
    public ReadOnlyMemory<byte> Content { get; private set; } = body.Payload.Content;

    /// <summary>Number of transactions in <see cref="Body"/>; 0 if they are not materialised.</summary>
    public int Count => Executor is null ? Body.Payload.Content.Length / Size : Body.Reference.Count;

    /// <summary>Number of transactions that are left out.</summary>
    public int Repeated => Skipped.Count;

    /// <summary>Their positions in <see cref="Body"/>, in ascending order.</summary>
    public List<int> Skipped { get; } = [];

    /// <summary>The positions in <see cref="Content"/> of those that had no effect, in ascending order.</summary>
    public List<int> Failed { get; } = [];

    /// <summary>Executes the batch through the application. Null for a batch of plain transfers: the balances apply those directly,
    /// which is faster and gives the same result.</summary>
    public CallExecutor? Executor { get; init; }

    /// <summary>With an executor, the outcome of each transaction in <see cref="Content"/>, in place of <see cref="Failed"/>.</summary>
    public TransferOutcome[] Outcomes { get; set; } = [];

    /// <summary>With the user's own application, the <see cref="ExecutionLane.Effect"/> of each of them; otherwise empty.</summary>
    public ulong[] Effects { get; set; } = [];

    /// <summary>The same for the <see cref="ExecutionLane.ResultCode"/>.</summary>
    public ushort[] ResultCodes { get; set; } = [];

    /// <summary>The result of each transaction in <see cref="Body"/>; empty unless this node has admitted them.</summary>
    public TransferResult[] Results { get; set; } = [];

    /// <summary>The status of the nonce of each transaction in <see cref="Body"/>; empty unless nonces are ordered.</summary>
    public ReadOnlyMemory<NonceStatus> Nonces { get; private set; }

    /// <summary>The code of the deployments in <see cref="Content"/>, in order; empty before <see cref="FindDeployments"/>.</summary>
    public ReadOnlyMemory<byte>[] Deployed { get; private set; } = [];

    /// <summary>The place in the log of the transaction at a position in <see cref="Content"/>.</summary>
    public CallPlace PlaceOf(int position)
    {
        if (Skipped.Count > 0)
            _positions ??= [.. Enumerable.Range(0, Heads.All.Length).Except(Skipped)];
        return new CallPlace(Index.Value, _positions?[position] ?? position);
    }

    /// <summary>Takes what a lane found for the transaction at a position in <see cref="Content"/>.</summary>
    public void Note(int position, TransferOutcome outcome, ExecutionLane lane)
    {
        Outcomes[position] = outcome;
        if (Effects.Length > 0)
            (Effects[position], ResultCodes[position]) = (lane.Effect, lane.ResultCode);
    }

    /// <summary>Finds the deployments among the transactions that are not left out.</summary>
    public void FindDeployments()
    {
        if (!Heads.HasMarks)
            return;
        List<ReadOnlyMemory<byte>>? found = null;
        ReadOnlySpan<byte> all = Content.Span;
        foreach (Range range in new TransactionRanges(all, Size))
        {
            if (ContractDeployment.IsMarked(all[range]) && ContractDeployment.CodeOf(all[range]) is { IsEmpty: false } code)
                (found ??= []).Add(code.ToArray());
        }
        Deployed = found?.ToArray() ?? [];
    }

    /// <summary>Leaves out transactions that were already executed, and remembers the others as executed.</summary>
    public void SkipRepeated(RecentTransfers recent) => Skip(recent, null);

    /// <summary>Leaves out transactions whose nonce is not new for their payer, and marks the nonces of the others as used.</summary>
    public void SkipUsedNonces(INonceBook accounts)
    {
        var statuses = new NonceStatus[Count];
        accounts.UseNonces(Heads.All, statuses);
        Nonces = statuses;
        if (MemoryMarshal.AsBytes(statuses.AsSpan()).ContainsAnyExcept((byte)NonceStatus.New))
            Skip(null, statuses);
    }

    private void Skip(RecentTransfers? recent, NonceStatus[]? statuses)
    {
        ReadOnlySpan<byte> all = Body.Payload.Content.Span;
        ReadOnlySpan<Transfer> transfers = Heads.All;
        for (int i = 0; i < transfers.Length; i++)
        {
            Transfer transfer = transfers[i];
            bool isNew = recent?.TryAdd(transfer) ?? statuses![i] == NonceStatus.New;
            if (!isNew)
                Skipped.Add(i);
        }
        if (Skipped.Count > 0)
            Content = WithoutSkipped(all);
    }

    private ReadOnlyMemory<byte> WithoutSkipped(ReadOnlySpan<byte> all)
    {
        ArrayBufferWriter<byte> kept = new(all.Length);
        (int position, int skipped) = (0, 0);
        foreach (Range range in new TransactionRanges(all, Size))
        {
            if (skipped < Skipped.Count && Skipped[skipped] == position++)
                skipped++;
            else
                kept.Write(all[range]);
        }
        return kept.WrittenMemory;
    }
}
