namespace Aurigraph.Rollout;

/// <summary>The experiment cannot be rolled out. The message says why and what to do.</summary>
public sealed class RolloutException(string message) : Exception(message);
