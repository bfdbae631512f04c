namespace Aurigraph.Applications.Records;

/// <summary><see cref="IApplication.SetUp"/> has thrown. The message has no final full stop.</summary>
public sealed class ApplicationSetUpException(string message, Exception inner) : Exception(message, inner);
