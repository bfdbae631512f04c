namespace Aurigraph.Measurement;

/// <summary>A gateway that a fault stopped or cut off.</summary>
/// <param name="Host">ID of its host.</param>
/// <param name="Seconds">When it was first lost, from the start of the run.</param>
/// <param name="Rejected">Transactions of the whole run that were rejected as unreachable because of that.</param>
public sealed record LostGateway(string Host, double Seconds, long Rejected);
