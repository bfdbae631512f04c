using System.Collections.Concurrent;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Processes;

/// <summary>Runs all nodes of a live run in the process of the run itself.</summary>
internal sealed class OwnProcess : INodeProcess
{
    private readonly ConcurrentDictionary<NodeId, Exception> _failures = new();
    private readonly ConcurrentDictionary<NodeId, Task> _starts = new();
    private readonly NodeHost _host;

    public OwnProcess(NodeHostOptions options) =>
        (Nodes, _host) = (options.Nodes, new NodeHost(options with { Broken = (node, cause) => _failures[node] = cause }));

    /// <inheritdoc/>
    public IReadOnlyList<NodeId> Nodes { get; }

    /// <inheritdoc/>
    public bool IsUp(NodeId node) => _starts.GetValueOrDefault(node) is { IsCompleted: false } || _host.IsUp(node);

    /// <inheritdoc/>
    public async Task<bool> StartAsync(NodeId node, CancellationToken cancellation)
    {
        try
        {
            await (_starts[node] = _host.StartAsync(node)).ConfigureAwait(false);
            return true;
        }
        catch (Exception refused) when (NodeHost.IsRefusal(refused))
        {
            throw new LiveRunException($"{node} did not start: {refused.Message}", refused) { IsRefusal = true };
        }
    }

    /// <inheritdoc/>
    public void Send(NodeId node, NodeOrder order) => _host.Obey(node, order);

    /// <inheritdoc/>
    public Action Pause(IReadOnlyList<NodeId> nodes) =>
        throw new NotSupportedException("Nodes in the process of the run cannot be paused.");

    /// <inheritdoc/>
    public async Task KillAsync(IReadOnlyList<NodeId> nodes)
    {
        // A start cannot be interrupted here. Whoever began it reports its failure.
        await Task.WhenAll(nodes.Select(n => _starts.GetValueOrDefault(n, Task.CompletedTask)))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(nodes.Select(_host.CrashAsync)).ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public Task StopAsync() => _host.DisposeAsync().AsTask();

    /// <inheritdoc/>
    public LiveRunException WhyEnded(NodeId node) =>
        new($"{node} ended unexpectedly{(_failures.TryGetValue(node, out Exception? cause) ? $": {cause.Message}" : ".")}");

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _host.DisposeAsync();
}
