using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>An account as one node has it. Other nodes may be ahead.</summary>
/// <param name="Balance">Its balance.</param>
/// <param name="LastNonce">The highest nonce that it has used; null if it has used none, or nonces are not ordered.</param>
/// <param name="Applied">The reading includes all entries up to this one. From disk, it may include later ones.</param>
public sealed record AccountReading(long Balance, ulong? LastNonce, LogIndex Applied);

/// <summary>Asks the ledger for an account. The sender bounds how many requests wait.</summary>
/// <param name="Account">An account that exists.</param>
/// <param name="Answer">Called once by the ledger's actor; with null while a snapshot replaces the balances.</param>
internal sealed record ReadAccount(long Account, Action<AccountReading?> Answer);

/// <summary>The state store has read an account.</summary>
/// <param name="Request">Who asked.</param>
/// <param name="Source">The balances that asked the store.</param>
/// <param name="Applied">The last applied entry at that time.</param>
internal sealed record AccountFetched(ReadAccount Request, ILedgerBalances Source, LogIndex Applied)
{
    /// <summary>Receives the one balance.</summary>
    public long[] Balance { get; } = new long[1];
}
