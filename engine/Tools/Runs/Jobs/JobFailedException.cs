namespace Aurigraph.Runs.Jobs;

/// <summary>A job failed, which is a fault of the program.</summary>
/// <param name="message">Which job failed, and how.</param>
/// <param name="inner">The cause, if this process knows it.</param>
public sealed class JobFailedException(string message, Exception? inner = null) : Exception(message, inner);
