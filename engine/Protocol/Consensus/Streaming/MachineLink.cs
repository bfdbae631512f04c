namespace Aurigraph.Consensus.Streaming;

/// <summary>The outgoing link of a machine. Its traffic is counted in copies of the committed stream.</summary>
/// <param name="Tps">The rate at which one copy fills the link, in transactions per second; above 0.</param>
/// <param name="Copies">What it sends apart from the stream of its validators: bodies, and what its observers relay.</param>
/// <param name="CopiesOfLeader">What it sends in addition while it has the leader.</param>
public readonly record struct MachineLink(double Tps, double Copies = 0, double CopiesOfLeader = 0);
