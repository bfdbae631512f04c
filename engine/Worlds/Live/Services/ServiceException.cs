namespace Aurigraph.Live.Services;

/// <summary>A service cannot be used until someone acts. The message has the key, the address, the cause and the remedy.</summary>
public sealed class ServiceException(string message, Exception? cause = null) : Exception(message, cause);
