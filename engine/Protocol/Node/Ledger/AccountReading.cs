using Aurigraph.Units;

namespace Aurigraph.Node.Ledger;

/// <summary>An account as one node has it. Other nodes may be ahead.</summary>
/// <param name="Balance">Its balance.</param>
/// <param name="LastNonce">The highest nonce that it has used; null if it has used none, or nonces are not ordered.</param>
/// <param name="Applied">The reading includes all entries up to this one. From disk, it may include later ones.</param>
public sealed record AccountReading(long Balance, ulong? LastNonce, LogIndex Applied);

/// <summary>Asks the ledger for accounts. The sender bounds how many requests wait.</summary>
/// <param name="Accounts">Accounts that exist, in any order.</param>
/// <param name="Answer">Called once by the ledger's actor, with a reading for each; with null while a snapshot replaces the
/// balances.</param>
internal sealed record ReadAccount(long[] Accounts, Action<AccountReading[]?> Answer);
