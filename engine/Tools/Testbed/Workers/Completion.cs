namespace Aurigraph.Testbed.Workers;

/// <summary>A worker's answer to an assignment. It also asks for the next one.</summary>
/// <param name="Ticket">Number of the job at the coordinator.</param>
/// <param name="Result">The result as JSON; null if the job failed.</param>
/// <param name="Failure">How the job failed; null if it did not.</param>
internal sealed record Completion(long Ticket, string? Result, string? Failure = null);
