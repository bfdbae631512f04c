using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>Finds the results of the transactions that one node has admitted. To tell a retry from a conflict, it remembers recently
/// executed transfers of all origins. That memory is no part of the replicated state, and decides nothing. Not thread-safe.</summary>
/// <param name="self">The node.</param>
/// <param name="accounts">The accounts of the ledger.</param>
internal sealed class OutcomeFinder(NodeId self, AccountSettings accounts)
{
    private const int SlotBits = 14;

    // A transfer has one slot, and displaces what is there.
    private readonly (Transfer Transfer, TransferOutcome Outcome)[] _recent = new (Transfer, TransferOutcome)[1 << SlotBits];

    /// <summary>Takes in the next executed batch.</summary>
    /// <returns>The result of each of its transactions; empty if another node has admitted them.</returns>
    public TransferResult[] Follow(Execution execution)
    {
        bool isOwn = execution.Body.Reference.Id.Origin == self;
        ReadOnlySpan<byte> content = execution.Body.Payload.Content.Span;
        TransferResult[] results = isOwn ? new TransferResult[content.Length / execution.Size] : [];
        var transfers = new TransferReader(content, execution.Size);
        (int skipped, int failed) = (0, 0);
        for (int i = 0; transfers.TryRead(out Transfer transfer); i++)
        {
            TransferResult result = TakesNext(execution.Skipped, ref skipped, i)
                ? OfSkipped(transfer, execution.Nonces.IsEmpty ? null : execution.Nonces.Span[i])
                : OfExecuted(transfer, hasFailed: TakesNext(execution.Failed, ref failed, i - skipped));
            if (isOwn)
                results[i] = result;
        }
        return results;
    }

    private static bool TakesNext(List<int> positions, ref int taken, int position)
    {
        bool isNext = taken < positions.Count && positions[taken] == position;
        taken += isNext ? 1 : 0;
        return isNext;
    }

    /// <summary>Fibonacci hashing of payer and nonce.</summary>
    private static int SlotOf(in Transfer transfer)
    {
        const ulong Golden = 0x9E3779B97F4A7C15;
        return (int)(((((ulong)transfer.From * Golden) + transfer.Nonce) * Golden) >> (64 - SlotBits));
    }

    private TransferResult OfExecuted(in Transfer transfer, bool hasFailed)
    {
        TransferOutcome outcome = hasFailed ? WhyFailed(transfer) : TransferOutcome.Applied;
        _recent[SlotOf(transfer)] = (transfer, outcome);
        return new TransferResult(outcome);
    }

    private TransferOutcome WhyFailed(in Transfer transfer)
    {
        if (transfer.IsWithin(accounts))
            return TransferOutcome.Uncovered;
        return transfer.To < 0 ? TransferOutcome.NoTransfer : TransferOutcome.Invalid;
    }

    private TransferResult OfSkipped(in Transfer transfer, NonceStatus? nonce)
    {
        (Transfer before, TransferOutcome outcome) = _recent[SlotOf(transfer)];
        bool tookNonce = nonce is not null && (before.From, before.Nonce) == (transfer.From, transfer.Nonce);
        EarlierTransfer earlier = outcome switch
        {
            TransferOutcome.Applied when before == transfer => EarlierTransfer.Applied,
            TransferOutcome.Uncovered when before == transfer => EarlierTransfer.Uncovered,
            not TransferOutcome.Unknown when before != transfer && tookNonce => EarlierTransfer.Other,
            _ => EarlierTransfer.Unknown,
        };
        TransferOutcome reason = nonce switch
        {
            null => TransferOutcome.Repeated,
            NonceStatus.Used => TransferOutcome.NonceUsed,
            _ => TransferOutcome.NonceTooOld,
        };
        return new TransferResult(reason, earlier);
    }
}
