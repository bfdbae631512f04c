namespace Aurigraph.Node.Consensus;

/// <summary>Tells a validator that all nodes know the first validators, so that a leader may add those that are not members.</summary>
/// <param name="Count">How many validators all nodes know.</param>
internal sealed record AdmitValidators(int Count);
