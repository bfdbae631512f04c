namespace Aurigraph.Rollout.Rehearsal;

/// <summary>A run of a rehearsal failed. The message says why. All steps that depend on the run fail, too.</summary>
public sealed class RehearsalRunException(string message, Exception cause) : Exception(message, cause);
