using Aurigraph.Measurement;

namespace Aurigraph.Worlds.Recording;

/// <summary>Names the bottleneck of a simulated or live run. Work piles up behind a saturated resource: it fills the windows first, and
/// then the memory. So a window or refused memory counts only if nothing before it explains the backlog.</summary>
public static class BottleneckRule
{
    private const double WindowBlockedMin = 0.5;
    private const double Idle = 0.01;
    private const double Full = 0.97;

    /// <summary>The bottleneck; "none" if no resource is busy.</summary>
    /// <param name="containers">All containers.</param>
    /// <param name="resources">The utilisation of all resources. The first wins a tie.</param>
    /// <param name="windows">The share of the time for which each limit on work in flight held work back.</param>
    /// <param name="refusing">The container that rejected the most transactions for lack of memory; null if none did.</param>
    public static Bottleneck Find(
        IReadOnlyList<ContainerFigures> containers, IEnumerable<Bottleneck> resources, IEnumerable<Bottleneck> windows, string? refusing)
    {
        if (containers.MaxBy(c => c.MemoryKills) is { MemoryKills: > 0 } killed)
            return MemoryOf(killed);
        // A thread on saturated cores, or before a saturated disk, is busy because of those.
        Bottleneck busiest = resources.MaxBy(r => (r is { Part: null, Utilisation: >= Full }, r.Utilisation))
            ?? new Bottleneck("none", "", 0);
        if (busiest.Utilisation >= LoadShares.Saturated)
            return busiest;
        if (windows.MaxBy(w => w.Utilisation) is { } window && window.Utilisation > Math.Max(WindowBlockedMin, busiest.Utilisation))
            return window;
        if (refusing is not null)
            return MemoryOf(containers.First(c => c.Id == refusing));
        return busiest.Utilisation < Idle ? new Bottleneck("none", "", busiest.Utilisation) : busiest;
    }

    /// <summary>The window of a stream in place of a run's bottleneck, if it is busier and that bottleneck is too idle to make work wait.
    /// Commits do not depend on the stream, so its window must not hide what delays them.</summary>
    public static Bottleneck OrStream(Bottleneck found, Bottleneck? stream)
    {
        bool delaysCommits = found.Resource is "memory" or "window" || found.Utilisation >= LoadShares.Queueing;
        return !delaysCommits && stream?.Utilisation > Math.Max(Idle, found.Utilisation) ? stream : found;
    }

    /// <summary>The cores, NICs and disks. A host comes before its containers, and stands for their NICs and disks.</summary>
    public static IEnumerable<Bottleneck> Hardware(IReadOnlyList<HostFigures> hosts, IReadOnlyList<ContainerFigures> containers) =>
    [
        .. hosts.SelectMany(h =>
            Machine(ResourcePlace.OfHost(h.Id), h.CpuUtilisation, h.EgressUtilisation, h.IngressUtilisation, h.DiskUtilisation)),
        .. containers.SelectMany(c => hosts.FirstOrDefault(h => h.Id == c.Host) is { } host
            ? [Of("cpu", c, c.CpuUtilisation), .. OtherNic(c, host)]
            : Machine(ResourcePlace.OfContainer(c.Id), c.CpuUtilisation, c.EgressUtilisation, c.IngressUtilisation, c.DiskUtilisation)),
    ];

    /// <summary>With <c>networkHost</c>, a container does not use the NIC of its host.</summary>
    private static Bottleneck[] OtherNic(ContainerFigures container, HostFigures host) =>
        (container.EgressUtilisation, container.IngressUtilisation) == (host.EgressUtilisation, host.IngressUtilisation) ? []
        : [Of("egress", container, container.EgressUtilisation), Of("ingress", container, container.IngressUtilisation)];

    private static Bottleneck[] Machine(ResourcePlace place, double cpu, double egress, double ingress, double disk) =>
    [
        Bottleneck.At("cpu", place, cpu), Bottleneck.At("egress", place, egress), Bottleneck.At("ingress", place, ingress),
        Bottleneck.At("disk", place, disk),
    ];

    private static Bottleneck MemoryOf(ContainerFigures container) =>
        Of("memory", container, Math.Min(1, (double)container.MemoryPeak / container.MemoryLimit));

    private static Bottleneck Of(string resource, ContainerFigures container, double utilisation) =>
        Bottleneck.At(resource, ResourcePlace.OfContainer(container.Id), utilisation);
}
