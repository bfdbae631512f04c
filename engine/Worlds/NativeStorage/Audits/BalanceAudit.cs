using Aurigraph.Node.Ledger;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Storage.Audits;

/// <summary>All balances of a stopped node, read from disk and summed up.</summary>
/// <param name="Applied">The last entry that the balances include.</param>
/// <param name="Accounts">The number of accounts and their initial balance.</param>
/// <param name="Rows">How many accounts have a stored row.</param>
/// <param name="Total">The sum of all balances.</param>
/// <param name="Hash">The <see cref="BalanceHash"/> of the stored balances.</param>
/// <param name="StoredHash">The hash that the node maintained while it ran.</param>
public sealed record BalanceAudit(LogIndex Applied, AccountSettings Accounts, long Rows, Int128 Total, ulong Hash, ulong StoredHash)
{
    /// <summary>The <see cref="AccountSettings.SetUpGain"/> that the store has recorded; null if it has none.</summary>
    public Int128? StoredGain { get; init; }

    /// <summary>What is wrong with the balances; null if nothing is.</summary>
    public string? Error
    {
        get
        {
            AccountSettings known = Accounts with { SetUpGain = StoredGain ?? Accounts.SetUpGain };
            return known.ExpectedTotal is { } expected && Total != expected
                ? $"the balances at entry {Applied} add up to {Total}, but the accounts started with {expected}"
                : Hash != StoredHash ? $"the balances at entry {Applied} have hash {Hash:x16}, but the node recorded {StoredHash:x16}"
                    : null;
        }
    }

    /// <summary>Reads all balances from a database; null if it does not store them account by account.</summary>
    internal static BalanceAudit? Of(IKeyValueReader database, string folder)
    {
        if (BalanceMark.In(database, folder) is not { } mark)
            return null;
        long rows = 0;
        ulong hash = 0;
        Int128 total = 0;
        database.Visit(AccountKey.Of(mark.Generation, 0), AccountKey.EndOf(mark.Generation), (key, row) =>
        {
            long balance = AccountRow.BalanceOf(row);
            hash += BalanceHash.Of(mark.Accounts, AccountKey.AccountOf(key), balance);
            total += balance;
            rows++;
            return true;
        });
        total += (Int128)mark.Accounts.InitialBalance * (mark.Accounts.Count - rows);
        LogIndex applied = DatabaseStateStore.Recover(database, folder)?.Applied ?? LogIndex.Zero;
        return new BalanceAudit(applied, mark.Accounts, rows, total, hash, mark.Hash) { StoredGain = GainMark.In(database, folder) };
    }
}
