using Aurigraph.Node.Batches;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>The clients that receive the results of transactions. Nodes call these methods from their message handlers, so clients must
/// react in separate events.</summary>
public interface ITransactionClients
{
    /// <summary>A node rejected some transactions of a group.</summary>
    void OnRejected(NodeId node, TransactionGroup group, int transactions);

    /// <summary>A batch of a node became final.</summary>
    void OnFinal(NodeId node, OriginBatch batch);

    /// <summary>A node died with admitted transactions that were not final yet.</summary>
    void OnAbandoned(NodeId node, long transactions);
}
