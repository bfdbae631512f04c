namespace Aurigraph.Node.Readiness;

/// <summary>What a node is good for at the moment. The default is a node that serves everything.</summary>
/// <param name="NotReady">Why it should get no clients; null if it is ready.</param>
/// <param name="Outdated">Why its ledger must not be shown as current; null if it may.</param>
/// <param name="IsCutOff">Whether it is out of touch with a leader that has a quorum.</param>
public readonly record struct Standing(string? NotReady, string? Outdated, bool IsCutOff);
