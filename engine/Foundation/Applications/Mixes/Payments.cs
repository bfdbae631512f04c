using Aurigraph.Units;

namespace Aurigraph.Applications.Mixes;

/// <summary>The built-in application: transfers, and the stand-ins for the contracts of a mix. The first account that a transaction
/// changes pays an amount to each of the others, provided that every account that it reads has a minimum balance.
/// <para>The data has up to three numbers: the amount, that minimum, and the CPU time of the contract in nanoseconds. So executing
/// does not depend on the mix, and nodes with different mixes agree.</para></summary>
/// <param name="mix">The load to generate; null if the object only executes.</param>
/// <param name="spend">Keeps the calling thread busy for a CPU time; null to spend none.</param>
public sealed class Payments(TransactionMix? mix = null, Action<Duration>? spend = null) : IApplication
{
    /// <summary>Its name in scenarios and data folders.</summary>
    public const string OwnName = "payments";

    /// <summary>The size of the data of a stand-in, in bytes.</summary>
    public const int DataBytes = 3 * sizeof(long);

    /// <summary>The largest amount that a load pays.</summary>
    public const int AmountMax = 100;

    /// <summary>The longest CPU time that a stand-in takes, in nanoseconds.</summary>
    public const long CpuNsMax = 1_000_000_000;

    /// <inheritdoc/>
    public string Name => OwnName;

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds => mix is null ? ["transfer"] : [.. mix.Kinds.Select(kind => kind.Name)];

    /// <inheritdoc/>
    public bool KeepsTotal => true;

    /// <summary>The CPU time that a transaction asks for, in nanoseconds, from 0 to <see cref="CpuNsMax"/>.</summary>
    public static long CpuNsOf(in Transaction transaction) =>
        transaction.Data.Length < DataBytes ? 0 : Math.Clamp(transaction.Number(2), 0, CpuNsMax);

    /// <inheritdoc/>
    public void Generate(TransactionDraft draft) => Generate(draft, 1 + draft.NextNumber(AmountMax), minimum: 0);

    /// <summary>Makes a transaction with a given amount, and a minimum balance for the accounts that it reads.</summary>
    /// <exception cref="InvalidOperationException">There is no mix.</exception>
    public void Generate(TransactionDraft draft, long amount, long minimum)
    {
        draft.Kind = (mix ?? throw new InvalidOperationException("Only a mix can be generated.")).DrawKind(draft.Draws);
        TransactionKind kind = mix.Kinds[draft.Kind];
        kind.NameAccounts(draft);
        draft.Add(amount);
        draft.Add(minimum);
        draft.Add((long)Math.Round(kind.CpuNs));
    }

    /// <inheritdoc/>
    public bool Execute(Transaction transaction, AccountValues values)
    {
        long amount = transaction.Number(0);
        if (amount < 0 || (transaction.Writes is [var first, _, ..] && first != transaction.Signer))
            throw new ArgumentException("Only the signer can pay, and the amount must not be negative.", nameof(transaction));
        if (CpuNsOf(transaction) is > 0 and long cpuNs)
            spend?.Invoke(new Duration(cpuNs));
        foreach (int account in transaction.Reads)
        {
            if (values[account] < transaction.Number(1))
                return false;
        }
        foreach (int payee in transaction.Writes.IsEmpty ? [] : transaction.Writes[1..])
        {
            if (values[transaction.Signer] < amount || values[payee] > long.MaxValue - amount)
                return false;
            values[transaction.Signer] -= amount;
            values[payee] += amount;
        }
        return true;
    }

    /// <inheritdoc/>
    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => before.Total == after.Total;
}
