namespace Aurigraph.Testbed.Workers;

/// <summary>A coordinator or worker cannot take part in a cluster, for a reason that the user can remove.</summary>
/// <param name="message">What happened and what to do.</param>
/// <param name="inner">The cause, if there is one.</param>
public sealed class ClusterException(string message, Exception? inner = null) : Exception(message, inner);
