namespace Aurigraph.Node.Ledger;

/// <summary>A copy of a page of balances or nonces.</summary>
/// <param name="Number">The page number, from 0.</param>
/// <param name="Balances">Its numbers.</param>
public sealed record AccountPage(int Number, ReadOnlyMemory<long> Balances);
