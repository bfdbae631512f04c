namespace Aurigraph.Live.Memory;

/// <summary>Nodes cannot run within the memory limit of their process. The message has the figures and a remedy.</summary>
/// <param name="message">The message.</param>
public sealed class MemoryLimitException(string message) : Exception(message);
