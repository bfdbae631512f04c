using Aurigraph.Experiment;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>The work that a container gets done in a second of its quota. A quota counts the time on a hardware thread, however much the
/// sibling slows that thread down. A container with a backlog runs on several threads at once if it may, so it can be its own
/// sibling.</summary>
internal sealed class QuotaYield
{
    /// <summary>The threads that a node keeps busy beside its jobs while its container is saturated: its event loop and its requests. The
    /// value is fitted to simulations of small quotas on hosts with two and four threads.</summary>
    private const double ThreadsBesideJobs = 0.75;

    private readonly Host _host;
    private readonly int[] _neighbours;
    private readonly double _alwaysBusy;

    private QuotaYield(Layout layout, int container, Host host)
    {
        Deployment deployment = layout.Experiment.Deployment;
        _host = host;
        _neighbours = [.. Enumerable.Range(0, layout.Containers.Count).Where(c => c != container && layout.IsLocal(c, container))];
        _alwaysBusy = ThreadsOf(layout.Experiment, layout.Containers[container])
            + deployment.Infrastructure.Where(service => service.Host == host.Id).Sum(service => service.Cores);
    }

    /// <summary>Null if the container has no quota, or its host has one thread per core.</summary>
    public static QuotaYield? Of(Layout layout, int container) =>
        layout.Containers[container].HasQuota && layout.HostOf(layout.Machine[container]) is { SmtYield: < 1 } host
            ? new QuotaYield(layout, container, host) : null;

    /// <summary>From the yield of the host to 1. As an approximation, the other containers count with their mean load, at that
    /// yield.</summary>
    public double At(Demand demand) => HyperThreading.Speed(_host.Cores, _host.SmtYield,
        _alwaysBusy + (_neighbours.Sum(c => demand.Cores(c, withFollowing: true)) / _host.SmtYield));

    /// <summary>The threads that a container with a backlog keeps busy. A process of this project's node runs only as many jobs as the
    /// container has whole cores.</summary>
    private static double ThreadsOf(ExperimentDefinition experiment, Container container)
    {
        int allowed = experiment.Deployment.CoresAtOnce(container);
        return experiment.Costs.Node.IsStated
            ? Math.Min(allowed, (container.Processes * container.WholeCores) + (ThreadsBesideJobs * container.Nodes.Count)) : allowed;
    }
}
