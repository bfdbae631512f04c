using Aurigraph.Experiment;
using Aurigraph.Live.Logging;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Tracing;
using Aurigraph.Node.Events;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Live.Endpoints;

/// <summary>Follows the events of a node for what clients read besides measurements: its contracts and, with <c>live.jaeger</c>, its
/// traces. Thread-safe.</summary>
internal sealed class NodeWatch : INodeProbe, IAsyncDisposable
{
    private readonly NodeId _node;
    private readonly ExperimentDefinition _experiment;
    private readonly SpanExport? _export;
    private readonly BatchTracer? _tracer;
    private volatile ContractStore _contracts;

    /// <summary>Starts to watch.</summary>
    /// <param name="node">The node.</param>
    /// <param name="options">Its scenario, version and log.</param>
    /// <param name="state">The state that it starts from.</param>
    public NodeWatch(NodeId node, NodeHostOptions options, LedgerState state)
    {
        (_node, _experiment, _contracts) = (node, options.Experiment, state.Contracts);
        if (_experiment.Live.Services.Jaeger is not { } jaeger)
            return;
        _export = new SpanExport(jaeger, node, _experiment.Live.Cluster, options.Version, options.Logs.For(node));
        _tracer = new BatchTracer(node, _export.Add);
    }

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (nodeEvent is Executed { Contracts: { } deployed })
            _contracts = deployed;
        else if (nodeEvent is SnapshotRestored restored)
            _contracts = restored.State.Contracts;
        _tracer?.On(nodeEvent);
    }

    /// <summary>Returns the archive that the node is to use, so that its writes are traced.</summary>
    public IArchive Around(IArchive archive) => _tracer is null ? archive : new TracedArchive(archive, _tracer);

    /// <summary>Adds contracts, traces and the gRPC port to the settings of the node's endpoints.</summary>
    public EndpointSettings Complete(EndpointSettings settings)
    {
        int place = _experiment.Deployment.Nodes(_experiment.Workload.SubmitTo).ToList().IndexOf(_node);
        int? anyPort = _experiment.Workload.Protocol.IsGrpc() ? 0 : null;
        return settings with
        {
            GrpcPort = place < 0 ? null : (_experiment.Live.Services.GrpcPort + place) ?? anyPort,
            Contracts = () => _node.Role == NodeRole.Slim ? null : _contracts,
            TraceOf = id => _tracer?.TraceOf(id),
        };
    }

    /// <summary>Sends the last spans.</summary>
    public ValueTask DisposeAsync() => _export?.DisposeAsync() ?? ValueTask.CompletedTask;
}
