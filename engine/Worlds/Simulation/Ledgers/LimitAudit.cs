using Aurigraph.Experiment;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Checks that one incarnation of an admitting node keeps the limits that the scenario sets for batches and its mempool.</summary>
/// <param name="experiment">The scenario.</param>
/// <param name="note">Takes a violation, or null for none.</param>
internal sealed class LimitAudit(ExperimentDefinition experiment, Action<string?> note) : INodeProbe
{
    /// <summary>The name of the property.</summary>
    public const string Property = "limits";

    private long _open;
    private int _underWay;

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        switch (nodeEvent)
        {
            case Admitted admitted:
                Require(admitted.Node, _open += admitted.Transactions, experiment.Mempool.MaxTransactions, "mempool.maxTransactions");
                break;
            case BatchClosed { Batch: var batch } closed:
                Require(closed.Node, batch.Count, experiment.Batching.MaxTransactions, "batching.maxTransactions");
                Require(closed.Node, batch.Count > 1 ? batch.Bytes : 0, experiment.Batching.MaxBytes.Bytes, "batching.maxBytes");
                if (experiment.Batching.Policy == BatchingPolicy.Waiting)
                    Require(closed.Node, ++_underWay, experiment.Batching.UnderWay, "batching.underWay");
                break;
            case BatchFinal final:
                (_open, _underWay) = (_open - final.Batch.Count, _underWay - 1);
                break;
            default:
                break;
        }
    }

    private void Require(NodeId node, long reached, long limit, string key) =>
        note(reached > limit ? $"{Property}: {node} reaches {reached}, although {key} is {limit}" : null);
}
