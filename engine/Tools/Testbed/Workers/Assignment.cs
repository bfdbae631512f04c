namespace Aurigraph.Testbed.Workers;

/// <summary>A job on its way to a worker.</summary>
/// <param name="Ticket">Number of the job at the coordinator.</param>
/// <param name="Kind">Name of its type.</param>
/// <param name="Job">The job as JSON.</param>
internal sealed record Assignment(long Ticket, string Kind, string Job);
