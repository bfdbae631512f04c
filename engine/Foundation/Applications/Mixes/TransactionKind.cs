using Aurigraph.Units;

namespace Aurigraph.Applications.Mixes;

/// <summary>One kind of transaction in a load.</summary>
/// <param name="Name">Its name in results and thresholds.</param>
/// <param name="Share">Its share of all transactions, from 0 to 1.</param>
/// <param name="Size">Its size without the signature; the mean, if sizes vary.</param>
public sealed record TransactionKind(string Name, double Share, ByteCount Size)
{
    /// <summary>The CPU time of its contract on each node that executes it, in nanoseconds; not negative.</summary>
    public double CpuNs { get; init; }

    /// <summary>The number of accounts that it only reads, from 0 to <see cref="CallLimits.AccountsMax"/>.</summary>
    public int Reads { get; init; }

    /// <summary>The number of accounts that it changes, from 0 to <see cref="CallLimits.AccountsMax"/>.</summary>
    public int Writes { get; init; } = 2;

    /// <summary>The number of hot accounts; at least 1. They are the first accounts, so kinds share them.</summary>
    public int HotAccounts { get; init; } = 1;

    /// <summary>The share of this kind whose last write is a hot account, from 0 to 1. If it changes no account, the hot one only stands
    /// for conflicts among its records.</summary>
    public double HotShare { get; init; }

    /// <summary>What it does with records.</summary>
    public RecordUse Records { get; init; }

    /// <summary>Whether a plain transfer of a size has the same cost.</summary>
    public bool IsTransferOf(ByteCount size) => this is { CpuNs: 0, Reads: 0, Writes: 2, Records.Named: 0 } && Size == size;

    /// <summary>Draws the accounts of a transaction of this kind. The signer is the first that it changes.</summary>
    public void NameAccounts(TransactionDraft draft)
    {
        bool isHot = HotShare > 0 && draft.Draws.NextDouble() < HotShare;
        if (isHot && Writes == 0)
            draft.Writes(draft.NextNumber(HotAccounts));
        for (int write = 0; write < Writes; write++)
        {
            if (isHot && write == Writes - 1)
                draft.Writes(draft.NextNumber(HotAccounts));
            else
                draft.Writes(write == 0 ? draft.Signer : draft.NextAccount());
        }
        for (int read = 0; read < Reads; read++)
            draft.Reads(draft.NextAccount());
    }
}
