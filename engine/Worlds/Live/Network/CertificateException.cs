namespace Aurigraph.Live.Network;

/// <summary>A certificate or its key cannot be used.</summary>
public sealed class CertificateException(string message, Exception? inner = null) : Exception(message, inner);
