namespace Aurigraph.Live.Network;

/// <summary>The secret of the cluster cannot be used, or is missing where strangers can connect.</summary>
public sealed class ClusterSecretException(string message, Exception? inner = null) : Exception(message, inner);
