using System.Diagnostics.CodeAnalysis;
using Aurigraph.Consensus;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Services;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Archives;

/// <summary>What a slim node's archive does with those of other slim nodes: <see cref="GapFilling"/> and <see cref="ArchiveSupply"/>.
/// Validators take no part, so it costs the quorum nothing.</summary>
internal sealed class ArchiveExchange : IAsyncDisposable
{
    private readonly GapFilling _filling;
    private readonly ArchiveSupply _supply;
    private readonly OpenParts _running = new();

    /// <summary>Prepares the exchange of a node. Messages wait until <see cref="Start"/>.</summary>
    public ArchiveExchange(ExperimentDefinition experiment, NodeId self, ArchiveFeed archive, ILogger log)
    {
        // Each node begins with the next one, so that not all ask the same.
        NodeId[] peers =
        [
            .. experiment.Deployment.Containers.Where(c => c is { Role: NodeRole.Slim, Follow: StreamContent.Full })
                .SelectMany(c => c.Nodes).Where(n => n != self).OrderBy(n => n.Key < self.Key).ThenBy(n => n.Key),
        ];
        _filling = new GapFilling(archive, peers, log);
        _supply = new ArchiveSupply(archive, experiment.Live.Slowdown, log);
    }

    /// <summary>Begins the work in the background.</summary>
    /// <param name="lanes">The lanes to the other slim nodes.</param>
    /// <param name="failed">Learns of an exception, which is a bug.</param>
    public void Start(IArchiveLanes lanes, Action<Exception> failed)
    {
        _running.Add(new BackgroundWork(stop => WatchAsync(_filling.RunAsync(lanes, stop), failed, stop)));
        _running.Add(new BackgroundWork(stop => WatchAsync(_supply.RunAsync(lanes, stop), failed, stop)));
    }

    /// <summary>Takes an <see cref="ArchiveRequest"/> or an <see cref="ArchivePart"/>. Thread-safe, and never waits.</summary>
    public void Receive(NodeId from, NetworkMessage message)
    {
        if (from.Role != NodeRole.Slim)
            return;
        if (message is ArchiveRequest request)
            _supply.Take(from, request);
        else if (message is ArchivePart part)
            _filling.Take(from, part);
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _running.DisposeAsync();

    [SuppressMessage("Design", "CA1031", Justification = "Any exception is reported, and stops the node.")]
    private static async Task WatchAsync(Task work, Action<Exception> failed, CancellationToken stop)
    {
        try
        {
            await work.ConfigureAwait(false);
        }
        catch (Exception failure) when (!stop.IsCancellationRequested)
        {
            failed(failure);
        }
    }
}
