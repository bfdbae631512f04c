using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>Divides the threads of equal machines among their containers. Containers of one kind get the same on all machines. They get
/// whole threads if that is possible; on a small machine, they may share threads by quotas.</summary>
/// <param name="hosts">The containers of each machine, and the cores that its services need.</param>
/// <param name="busyCores">The cores that a container keeps busy.</param>
/// <param name="isFixed">Whether a container keeps its cores.</param>
internal sealed class CoreShares(
    IReadOnlyList<(IReadOnlyList<Container> Containers, double ServiceCores)> hosts, Func<Container, double> busyCores,
    Func<Container, bool> isFixed)
{
    /// <summary>Threads are counted in tenths, so that sums are exact.</summary>
    private const int Whole = 10;

    /// <summary>The cores that the fullest machine keeps busy.</summary>
    public double Needed { get; } = hosts.Max(host => host.Containers.Sum(busyCores) + host.ServiceCores);

    /// <summary>The share of a machine's threads that the containers and services need.</summary>
    public double UseOf(MachineType type) => Taken(type, c => Least(c, type, StepOn(type))) / (Whole * type.Threads);

    /// <summary>The threads of each container on a machine that has enough. Each spare one goes to the busiest kind.</summary>
    public Func<Container, double> On(MachineType type)
    {
        int step = Taken(type, c => Least(c, type, Whole)) <= Whole * type.Threads ? Whole : StepOn(type);
        Container[] kinds = [.. hosts.SelectMany(host => host.Containers).Where(c => !isFixed(c)).DistinctBy(KindOf)];
        Dictionary<(NodeRole, int), double> tenths = kinds.ToDictionary(KindOf, c => Least(c, type, step));
        double TenthsOf(Container c) => isFixed(c) ? Whole * c.Cores : tenths[KindOf(c)];
        for (List<Container> growing = [.. kinds]; growing.Count > 0;)
        {
            Container busiest = growing.MaxBy(c => busyCores(c) / TenthsOf(c))!;
            tenths[KindOf(busiest)] += step;
            if (Taken(type, TenthsOf) > Whole * type.Threads)
            {
                tenths[KindOf(busiest)] -= step;
                growing.Remove(busiest);
            }
        }
        return c => isFixed(c) ? c.Cores : TenthsOf(c) / Whole;
    }

    private static (NodeRole, int) KindOf(Container container) => (container.Role, container.Nodes.Count);

    private static int StepOn(MachineType type) => type.Threads <= SearchConstants.SharedThreadsMax ? 1 : Whole;

    private double Least(Container container, MachineType type, int step) => isFixed(container) ? Whole * container.Cores
        : step * Math.Ceiling(Whole * Math.Max(SearchConstants.QuotaMin, busyCores(container) / type.Yield.Value) / step);

    private double Taken(MachineType type, Func<Container, double> tenthsOf) =>
        hosts.Max(host => host.Containers.Sum(tenthsOf) + (Whole * host.ServiceCores / type.Yield.Value));
}
