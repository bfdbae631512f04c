namespace Aurigraph.Measurement;

/// <summary>Why a run went wrong, and what to change.</summary>
/// <param name="Kind">Stable name of the kind of cause, such as "disk-full".</param>
/// <param name="Cause">The cause, in whole sentences.</param>
/// <param name="Remedy">What to change.</param>
public sealed record Diagnosis(string Kind, string Cause, Remedy Remedy);
