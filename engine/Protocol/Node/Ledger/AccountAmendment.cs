namespace Aurigraph.Node.Ledger;

/// <summary>The balances and nonces that changed between two checkpoints. Must not be modified after it was handed over.</summary>
/// <param name="Places">Their places among the <see cref="AccountSettings.Words"/>, in ascending order.</param>
/// <param name="Values">Their new values, in the same order.</param>
public sealed record AccountAmendment(IReadOnlyList<int> Places, IReadOnlyList<long> Values);
