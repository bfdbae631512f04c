using Aurigraph.Node.Batches;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;

namespace Aurigraph.Node.Intake;

/// <summary>Reports the outcome of transactions to those who submitted them.</summary>
public sealed class SubmitterProbe : INodeProbe
{
    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        // If only some transactions of a group are rejected, they are its last ones.
        if (nodeEvent is Rejected { Group: { Submitter: ISubmitter rejected } group } rejection)
            rejected.OnRejected(group.First + group.Count - rejection.Transactions, rejection.Transactions, rejection.Reason);
        else if (nodeEvent is BatchFinal final)
            OnFinal(final.Batch);
    }

    private static void OnFinal(OriginBatch batch)
    {
        foreach (TransactionGroup group in batch.Groups)
        {
            if (group.Submitter is ISubmitter submitter)
                submitter.OnFinal(group.First, group.Count);
        }
    }
}
