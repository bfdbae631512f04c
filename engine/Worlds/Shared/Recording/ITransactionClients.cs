using Aurigraph.Node.Batches;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>The clients that receive the results of transactions. Nodes call these methods from their message handlers, so clients must
/// react in separate events.</summary>
public interface ITransactionClients
{
    /// <summary>A node rejected the last transactions of a group.</summary>
    void OnRejected(NodeId node, TransactionGroup group, int transactions, RejectionReason reason);

    /// <summary>Transactions of a node became final.</summary>
    void OnFinal(NodeId node, IEnumerable<TransactionGroup> groups);

    /// <summary>A node died, or the connection to it ended, with transactions that were not final yet.</summary>
    void OnAbandoned(NodeId node, long transactions);
}
