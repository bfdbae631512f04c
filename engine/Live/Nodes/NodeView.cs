using Aurigraph.Units;

namespace Aurigraph.Live.Nodes;

/// <summary>Gives the HTTP endpoints access to a running node.</summary>
internal sealed class NodeView(NodeIdentity identity, NodeCounters counters, NodeId node, HttpSubmissions? submissions, string dataFolder)
    : INodeView
{
    /// <inheritdoc/>
    public NodeId Id => node;

    /// <inheritdoc/>
    public NodeIdentity Identity => identity;

    /// <inheritdoc/>
    public NodeReading Read() => counters.Read();

    /// <inheritdoc/>
    public NodeResources ReadResources() => NodeResources.Read(dataFolder);

    /// <inheritdoc/>
    public Task<SubmissionOutcome> SubmitAsync(ReadOnlyMemory<byte> transaction, CancellationToken cancellation) =>
        Task.FromResult(submissions?.Submit(transaction) ?? new SubmissionOutcome(null, "unreachable"));

    /// <inheritdoc/>
    public TransactionStatus? Find(string id) => submissions?.Find(id);
}
