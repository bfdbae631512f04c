using Aurigraph.Units;

namespace Aurigraph.Testbed.Processes;

/// <summary>Passes what concerns several nodes to those who run them: the processes of a host, or the hosts of a run.</summary>
internal sealed class ProcessGroup<T>(IReadOnlyList<T> all) : IAsyncDisposable
    where T : INodeProcess
{
    private readonly Dictionary<NodeId, T> _byNode = all.SelectMany(p => p.Nodes.Select(n => (n, p))).ToDictionary();

    /// <summary>The members of the group.</summary>
    public IReadOnlyList<T> All => all;

    /// <summary>All nodes, in order.</summary>
    public IReadOnlyList<NodeId> Nodes { get; } = [.. all.SelectMany(p => p.Nodes).Order()];

    /// <summary>Who runs a node.</summary>
    public T Of(NodeId node) => _byNode[node];

    /// <summary>Whether a node runs, or is being started.</summary>
    public bool IsUp(NodeId node) => Of(node).IsUp(node);

    /// <summary>Starts nodes at the same time, and fails as soon as one of them does.</summary>
    /// <exception cref="LiveRunException">A node did not start.</exception>
    public async Task StartAsync(IEnumerable<NodeId> nodes, CancellationToken cancellation)
    {
        Task<bool>[] starts = [.. nodes.Select(n => Of(n).StartAsync(n, cancellation))];
        await foreach (Task<bool> start in Task.WhenEach(starts).ConfigureAwait(false))
            await start.ConfigureAwait(false);
    }

    /// <inheritdoc cref="INodeProcess.KillAsync"/>
    public Task KillAsync(IEnumerable<NodeId> nodes) => Task.WhenAll(nodes.GroupBy(Of).Select(g => g.Key.KillAsync([.. g])));

    /// <inheritdoc cref="INodeProcess.Pause"/>
    public Action Pause(IEnumerable<NodeId> nodes)
    {
        Action[] ends = [.. nodes.GroupBy(Of).Select(g => g.Key.Pause([.. g]))];
        return () => Array.ForEach(ends, end => end());
    }

    /// <inheritdoc cref="INodeProcess.StopAsync"/>
    public Task StopAsync() => Task.WhenAll(all.Select(p => p.StopAsync()));

    /// <summary>Kills what still runs.</summary>
    public async ValueTask DisposeAsync() => await Task.WhenAll(all.Select(p => p.DisposeAsync().AsTask())).ConfigureAwait(false);
}
