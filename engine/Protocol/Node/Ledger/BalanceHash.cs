using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>An incremental hash over the balances of all accounts: the sum, modulo 2^64, of a hash of each account that does not have its
/// initial balance. It does not depend on the order of changes, on where balances are stored, or on unused accounts.</summary>
public static class BalanceHash
{
    /// <summary>Returns the contribution of one account.</summary>
    /// <param name="settings">Defines the initial balance.</param>
    /// <param name="account">The account number, from 0.</param>
    /// <param name="balance">Its balance.</param>
    public static ulong Of(AccountSettings settings, long account, long balance) =>
        balance == settings.InitialBalance ? 0 : StableHash.Mix(StableHash.Mix(StableHash.Empty, account), balance);
}
