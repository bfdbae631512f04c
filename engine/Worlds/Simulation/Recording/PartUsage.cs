using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Recording;

/// <summary>How long single threads, links and the gateway have been busy, up to one instant. Each can be full while cores and NICs are
/// not. Threads count only the time that their ceilings count: wake-ups and syncs fill any idle time, and vanish under load.</summary>
internal sealed class PartUsage
{
    private readonly VirtualTime _at;
    private readonly OrderedDictionary<Part, (double Nanoseconds, Duration Paused)> _busy = [];

    /// <summary>Reads the counters of a world.</summary>
    public PartUsage(SimulatedWorld world)
    {
        _at = world.Kernel.Now;
        foreach (SimulatedNode node in world.Nodes)
        {
            AddThreads(node, world.Experiment);
            foreach (NetworkPath path in node.NetworkNode.Paths.Values().Where(path => path.Limited > Duration.Zero))
                AddLink($"{path.From.Id} to {path.To.Id}", path.Limited);
        }
        foreach (SharedLink link in world.Network.SharedLinks)
            AddLink(link.ToString(), link.Usage.Busy);
        if (world.Gateway is { } gateway)
            _busy[new Part("cpu", "gateway", ClientTraffic.GatewayName)] = (gateway.Busy.Nanoseconds, Duration.Zero);
    }

    /// <summary>The utilisation of each part since an earlier reading. A thread can work only while no collection stops it.</summary>
    public IEnumerable<Bottleneck> Since(PartUsage earlier)
    {
        foreach ((Part part, (double busy, Duration paused)) in _busy)
        {
            (double busyBefore, Duration pausedBefore) = earlier._busy.GetValueOrDefault(part);
            double running = Math.Max(1, (_at - earlier._at - (paused - pausedBefore)).Nanoseconds);
            yield return new Bottleneck(part.Resource, part.Where, Math.Clamp((busy - busyBefore) / running, 0, 1)) { Part = part.Name };
        }
    }

    private void AddLink(string ends, Duration busy) => _busy.TryAdd(new Part("egress", "link", ends), (busy.Nanoseconds, Duration.Zero));

    private void AddThreads(SimulatedNode node, ExperimentDefinition experiment)
    {
        if (node.ThreadUse is not var (loop, written, paused))
            return;
        string name = node.Id.ToString();
        _busy[new Part("cpu", "event-loop", name)] = (loop, paused);
        if (node.Id.Role == NodeRole.Business)
            return;
        Bandwidth disk = node.Container.Host?.Definition.Disk?.Bandwidth ?? experiment.Costs.DiskBandwidth;
        double waiting = experiment.Storage.Sync == SyncMode.None ? 0 : 1e9 / disk.BytesPerSecond;
        _busy[new Part("cpu", node.Id.Role == NodeRole.Slim ? "archive-writer" : "log-writer", name)] =
            (written * (experiment.Costs.Node.Of(NodeCost.WritePerByte) + waiting), paused);
    }

    private sealed record Part(string Resource, string Name, string Where);
}
