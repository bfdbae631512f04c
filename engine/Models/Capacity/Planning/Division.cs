using Aurigraph.Capacity.Draws;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>Divides the cores and the memory of a scenario anew among its containers, in proportion to their work. Nothing moves between
/// hosts, sites or organisations. None of those gets more containers either, because a container brings a disk and a NIC.</summary>
/// <param name="space">The scenario and its fixed keys.</param>
internal sealed class Division(DesignSpace space)
{
    /// <summary>The work of each role depends on the rate, and the rate on the cores. A second round changes little.</summary>
    private const int Rounds = 2;

    /// <summary>The rate from which the first round starts if a design has no ceiling, transactions per second.</summary>
    private const double TpsUsual = 1_000;

    /// <summary>A guess: nodes that admit nothing get cores for this multiple of their work, to catch up after a restart.</summary>
    private const double CatchUpReserve = 1.4;

    private const double MemoryStep = 16e6;

    private static readonly Func<int, int>[] Fewer = [_ => 1, _ => 2, _ => 3, count => count - 1, count => (count + 1) / 2];
    private static readonly Func<int, int>[] More = [count => count + 1, count => count + 2, count => 2 * count];

    /// <summary>The entries that may trade with each other, by index.</summary>
    private readonly int[][] _pools =
        [.. space.Now.Entries.Index().GroupBy(entry => PoolOf(entry.Item), entry => entry.Index, (_, entries) => entries.ToArray())];

    private Deployment Stated => space.Now.Experiment.Deployment;

    /// <summary>For each role, the numbers of containers to try. The first option changes nothing.</summary>
    public IEnumerable<Change[]> Axes() =>
        from role in Enum.GetValues<NodeRole>()
        let counts = role == space.Now.Experiment.Workload.SubmitTo ? Fewer.Concat(More) : Fewer
        select counts.Select(count => WithContainers(role, count)).Prepend(design => design).ToArray();

    /// <summary>A design with all cores and memory of the scenario.</summary>
    public Design Of(Design design)
    {
        for (int round = 0; round < Rounds; round++)
        {
            double tps = LowestCeiling.Of(design.Experiment).Tps is > 0 and < double.PositiveInfinity and var ceiling ? ceiling : TpsUsual;
            var sizes = new ContainerSizes(space, new Shortage(space, tps, headroom: 0));
            Func<Container, double> busyCores = sizes.BusyCores(design).OfContainer;
            ExperimentDefinition before = design.Experiment;
            foreach (int[] pool in _pools)
            {
                design = WithCores(design, pool, c => busyCores(c) * (c.Role == before.Workload.SubmitTo ? 1 : CatchUpReserve));
                // Outcomes make do with what a node has left. Counting them would take memory from the nodes that set the limit.
                design = WithMemory(design, pool, container => sizes.Needed(before, container, withOutcomes: false));
            }
        }
        return design;
    }

    /// <summary>Whether a design takes no more than the scenario has, and keeps a spare container of each role that had one.</summary>
    public bool Allows(ExperimentDefinition design) =>
        design.Deployment.Containers.GroupBy(PoolOf).All(pool => Fits([.. pool], Sharing(pool.First())))
        && Enum.GetValues<NodeRole>().All(role => Tolerance.Holding(design, LossUnit.Container, role)
            >= Math.Min(2, Tolerance.Holding(space.Now.Experiment, LossUnit.Container, role)));

    private static bool Fits(Container[] divided, Container[] stated) => divided.Length <= stated.Length
        && divided.Sum(c => c.Cores) <= stated.Sum(c => c.Cores) + 1e-9
        && divided.Sum(c => c.Memory.Bytes) <= stated.Sum(c => c.Memory.Bytes);

    private static (string?, string?, string?, string?) PoolOf(Container c) => (c.Host, c.Organisation, c.Region, c.Zone);

    private static Change WithContainers(NodeRole role, Func<int, int> count) =>
        design => design.Shaped(role, stated => (Math.Max(1, count(stated.Count)), stated.Nodes));

    /// <summary>The containers of the scenario with which one may trade.</summary>
    private Container[] Sharing(Container container) => [.. Stated.Containers.Where(other => PoolOf(other) == PoolOf(container))];

    private Design WithCores(Design design, int[] pool, Func<Container, double> busyCores)
    {
        Container first = design.Entry(pool[0]);
        Container[] stated = Sharing(first);
        double step = stated.All(c => double.IsInteger(c.Cores)) ? 1 : 0.25;
        var supply = new Supply("cores", stated.Sum(c => c.Cores), step, Stated.HostOf(first)?.Cores ?? double.PositiveInfinity);
        return Shares(design, pool, supply, c => c.Cores, busyCores)
            .Aggregate(design, (changed, share) => changed.WithEntry(share.Key, c => c with { Cores = share.Value }));
    }

    private Design WithMemory(Design design, int[] pool, Func<Container, double> needed)
    {
        Container first = design.Entry(pool[0]);
        double total = Sharing(first).Sum(c => c.Memory.Bytes);
        // Steps grow with the total, so that a large one takes no longer to hand out.
        double step = MemoryStep * Math.Ceiling(total / MemoryStep / 512);
        var supply = new Supply("memory", total, step, Stated.HostOf(first)?.Memory.Bytes ?? double.PositiveInfinity);
        return Shares(design, pool, supply, c => c.Memory.Bytes, needed)
            .Aggregate(design, (changed, share) => changed.WithEntry(share.Key, c => c with { Memory = new ByteCount((long)share.Value) }));
    }

    /// <summary>What each container of the entries gets whose key is not fixed. Each step goes to the entry with the most need for what it
    /// has (the method of D'Hondt).</summary>
    private Dictionary<int, double> Shares(
        Design design, int[] pool, Supply supply, Func<Container, double> has, Func<Container, double> needs)
    {
        int[] free = [.. pool.Where(entry => !space.Rules.Fixes($"deployment.containers[{entry}].{supply.Key}"))];
        Dictionary<int, double> need = free.ToDictionary(entry => entry, entry => needs(design.Entry(entry)));
        Dictionary<int, double> shares = free.ToDictionary(entry => entry, _ => supply.Step);
        double left = supply.Total - pool.Sum(entry => design.Counts[entry] * shares.GetValueOrDefault(entry, has(design.Entry(entry))));
        bool CanGrow(int entry) => design.Counts[entry] * supply.Step <= left + 1e-9 && shares[entry] + supply.Step <= supply.EachMax;
        while (free.Any(CanGrow))
        {
            int neediest = free.Where(CanGrow).MaxBy(entry => need[entry] / shares[entry]);
            shares[neediest] += supply.Step;
            left -= design.Counts[neediest] * supply.Step;
        }
        return shares;
    }

    /// <summary>Cores or memory of a pool: the key of a container, the total, the unit in which it is handed out, and the most that one
    /// container can have.</summary>
    private sealed record Supply(string Key, double Total, double Step, double EachMax);
}
