using Aurigraph.Live.Intake;
using Aurigraph.Live.Services;
using Aurigraph.Live.Statuses;
using Aurigraph.Live.Warming;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Membership;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using Aurigraph.Worlds.Intake;

namespace Aurigraph.Live.Nodes;

/// <summary>Gives the HTTP endpoints access to a running node.</summary>
internal sealed class NodeView(NodeIdentity identity, NodeCounters counters, NodeId node, SingleSubmissions? submissions, string dataFolder)
    : INodeView
{
    /// <summary>The node's use of PostgreSQL and Redis.</summary>
    public required NodeServices Services { get; init; }

    /// <summary>The node's archive; null if it keeps none.</summary>
    public ArchiveFeed? Archive { get; init; }

    /// <inheritdoc cref="NodeHost.Warm"/>
    public required Task Warm { get; init; }

    /// <summary>Knows the voters; null unless the node is a validator.</summary>
    public VoterWatch? Members { get; init; }

    /// <inheritdoc/>
    public NodeId Id => node;

    /// <inheritdoc/>
    public NodeEntrance? Entrance { get; init; }

    /// <inheritdoc/>
    public required ConnectionMemory Connections { get; init; }

    /// <inheritdoc/>
    public AccountQueries? Accounts { get; init; }

    /// <inheritdoc/>
    public IReadOnlyList<NodeId>? Voters => Members?.Voters;

    /// <inheritdoc/>
    public NodeIdentity Identity => identity;

    /// <inheritdoc/>
    public NodeReading Read()
    {
        NodeReading reading = counters.Read() with { Services = Services.Read() };
        return reading.IsReady && !Warm.IsCompleted ? reading with { IsReady = false, NotReady = WarmUp.Reason } : reading;
    }

    /// <inheritdoc/>
    public IReadOnlyList<ArchiveGap>? FindArchiveGaps() => Archive?.FindGaps();

    /// <inheritdoc/>
    public NodeResources ReadResources() => NodeResources.Read(dataFolder);

    /// <inheritdoc/>
    public Task<SubmissionOutcome> SubmitAsync(byte[] transaction, VirtualTime due, CancellationToken cancellation) =>
        Services.OnceSharedAsync(submissions?.Submit(transaction, due) ?? new SubmissionOutcome(null, "unreachable"));

    /// <inheritdoc/>
    public TransactionStatus? Find(string id) => submissions?.Statuses.Find(id);

    /// <inheritdoc/>
    public Task<StatusLookup> LookUpAsync(string id, CancellationToken cancellation) =>
        Services.Statuses?.LookUpAsync(id, Find(id), cancellation) ?? Task.FromResult(new StatusLookup(Find(id)));
}
