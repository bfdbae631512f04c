namespace Aurigraph.Scenarios.Hosting;

/// <summary>A user's application cannot be sampled or timed.</summary>
/// <param name="message">The method, the cause and the remedy, without a final full stop.</param>
/// <param name="cause">What the application threw; null if it threw nothing.</param>
public sealed class FaultyApplicationException(string message, Exception? cause = null) : Exception(message, cause);
