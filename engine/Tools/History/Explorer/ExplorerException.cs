namespace Aurigraph.History.Explorer;

/// <summary>The explorer cannot start. The message names cause and remedy.</summary>
public sealed class ExplorerException(string message, Exception? cause = null) : Exception(message, cause);
