using Aurigraph.Checkers;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Harness;

/// <summary>Passes events to the safety checkers, and counts what became final.</summary>
internal sealed class SafetyProbe(int voters, bool hasSeparateBodies) : INodeProbe
{
    private readonly SortedDictionary<NodeId, LogIndex> _applied = [];
    private Worlds.Recording.SafetyProbe? _checks;

    public SafetyMonitor Monitor { get; } = new(VotingConfiguration.Of(voters, QuorumRule.Majority), hasSeparateBodies);

    public List<BatchId> Final { get; } = [];

    /// <summary>The nodes whose state was replaced by a snapshot, once for each time.</summary>
    public List<NodeId> Restored { get; } = [];

    /// <summary>Transactions that were skipped because they had been executed before.</summary>
    public int Repeated { get; private set; }

    public LogIndex Applied(NodeId node) => _applied.GetValueOrDefault(node);

    public void On(NodeEvent nodeEvent)
    {
        (_checks ??= new(Monitor)).On(nodeEvent);
        switch (nodeEvent)
        {
            case BatchFinal final:
                Final.Add(final.Batch.Reference!.Id);
                break;
            case SnapshotRestored:
                Restored.Add(nodeEvent.Node);
                break;
            case Applied applied:
                _applied[applied.Node] = applied.Index;
                break;
            case Executed executed:
                OnExecuted(executed);
                break;
            case NodeFailed failed:
                Monitor.Failed(failed.Node, failed.Cause.Message);
                break;
            default:
                break;
        }
    }

    private void OnExecuted(Executed executed)
    {
        Repeated += executed.Repeated;
        int count = executed.Content.Length / executed.Size;
        if (count > 0)
            Monitor.Executed(executed.Node, executed.Index, [.. Enumerable.Range(0, count).Select(i => (UInt128)Nonce(executed, i))]);
    }

    private static ulong Nonce(Executed executed, int transaction) =>
        Transfer.Read(executed.Content.Span[(transaction * executed.Size)..]).Nonce;
}
