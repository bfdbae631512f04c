namespace Aurigraph.Node.Ledger;

/// <summary>Balances that changed between two checkpoints. Must not be modified after it was handed over.</summary>
/// <param name="Accounts">The account numbers, without duplicates.</param>
/// <param name="Balances">The <see cref="AccountSettings.Width"/> new numbers of each account, in the same order.</param>
/// <param name="Hash">Hash over all balances, including unchanged ones, computed like <see cref="AccountBook.Hash"/>.</param>
public sealed record BalanceChanges(IReadOnlyList<long> Accounts, IReadOnlyList<long> Balances, ulong Hash);
