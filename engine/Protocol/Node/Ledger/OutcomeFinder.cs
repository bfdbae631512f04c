using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>Finds the results of the transactions that one node has admitted. To tell a retry from a conflict, it remembers recently
/// executed transfers of all origins. That memory is no part of the replicated state, and decides nothing. Not thread-safe.</summary>
/// <param name="self">The node.</param>
/// <param name="accounts">The accounts of the ledger.</param>
/// <param name="kept">How many transfers it remembers. It never keeps fewer than a ledger without ordered nonces recognises.</param>
/// <param name="constants">Those that a simulation has lowered; null for none.</param>
internal sealed class OutcomeFinder(NodeId self, AccountSettings accounts, int kept = 0, NodeConstants? constants = null)
{
    private readonly ExecutedTransfers _executed = NewRing(accounts, kept, constants ?? NodeConstants.Usual);

    /// <summary>Takes in the next executed batch.</summary>
    /// <returns>The result of each of its transactions; empty if another node has admitted them.</returns>
    public TransferResult[] Follow(Execution execution)
    {
        bool isOwn = execution.Body.Reference.Id.Origin == self;
        TransferResult[] results = isOwn ? new TransferResult[execution.Count] : [];
        ReadOnlySpan<Transfer> transfers = execution.Heads.All;
        ReadOnlySpan<ushort> codes = execution.ResultCodes;
        (int skipped, int failed) = (0, 0);
        for (int i = 0; i < transfers.Length; i++)
        {
            ref readonly Transfer transfer = ref transfers[i];
            if (TakesNext(execution.Skipped, ref skipped, i))
            {
                if (isOwn)
                    results[i] = ResultOfSkipped(transfer, WhySkipped(execution, i));
                continue;
            }
            TransferOutcome outcome = execution.Executor is not null ? execution.Outcomes[i - skipped]
                : TakesNext(execution.Failed, ref failed, i - skipped) ? WhyFailed(transfer, accounts) : TransferOutcome.Applied;
            ushort code = codes.IsEmpty ? default : codes[i - skipped];
            _executed.Add(transfer, outcome, code);
            if (isOwn)
                results[i] = new TransferResult(outcome) { Code = code };
        }
        return results;
    }

    private TransferResult ResultOfSkipped(in Transfer transfer, TransferOutcome outcome)
    {
        (EarlierTransfer earlier, ushort code) = _executed.Before(transfer);
        return new TransferResult(outcome, earlier) { Code = code };
    }

    private static ExecutedTransfers NewRing(AccountSettings accounts, int kept, NodeConstants constants)
    {
        int recent = constants.Of(NodeConstant.RecentTransfers, RecentTransfers.Capacity);
        return new ExecutedTransfers(Math.Max(constants.Of(NodeConstant.KeptOutcomes, kept), recent), accounts,
            constants.Of(NodeConstant.OutcomePiece, ExecutedTransfers.PieceLength));
    }

    private static bool TakesNext(List<int> positions, ref int taken, int position)
    {
        bool isNext = taken < positions.Count && positions[taken] == position;
        taken += isNext ? 1 : 0;
        return isNext;
    }

    private static TransferOutcome WhySkipped(Execution execution, int position)
    {
        if (execution.Nonces.IsEmpty)
            return TransferOutcome.Repeated;
        return execution.Nonces.Span[position] == NonceStatus.Used ? TransferOutcome.NonceUsed : TransferOutcome.NonceTooOld;
    }

    /// <summary>The outcome of a plain transfer that had no effect.</summary>
    internal static TransferOutcome WhyFailed(in Transfer transfer, AccountSettings accounts)
    {
        if (transfer.IsWithin(accounts))
            return TransferOutcome.Uncovered;
        return transfer.To < 0 ? TransferOutcome.NoTransfer : TransferOutcome.Invalid;
    }
}
