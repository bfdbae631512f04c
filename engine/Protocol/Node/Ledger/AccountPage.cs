namespace Aurigraph.Node.Ledger;

/// <summary>A copy of a page of balances.</summary>
/// <param name="Number">The page number, from 0.</param>
/// <param name="Balances">The balances.</param>
public sealed record AccountPage(int Number, ReadOnlyMemory<long> Balances);
