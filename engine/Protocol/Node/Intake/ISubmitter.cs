using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Intake;

/// <summary>Receives the outcome of transactions that were submitted together. Called on the node's threads, once for each transaction that
/// became final or was rejected while the node ran. Must not block.</summary>
public interface ISubmitter
{
    /// <summary>Some of the transactions are final.</summary>
    /// <param name="first">Index of the first one among those submitted together.</param>
    /// <param name="count">Number of transactions.</param>
    void OnFinal(int first, int count);

    /// <summary>Some of the transactions were rejected.</summary>
    /// <param name="first">Index of the first one among those submitted together.</param>
    /// <param name="count">Number of transactions.</param>
    /// <param name="reason">Why.</param>
    void OnRejected(int first, int count, RejectionReason reason);
}
