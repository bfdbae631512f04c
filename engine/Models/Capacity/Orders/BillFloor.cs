using Aurigraph.Capacity.Ceilings;
using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>A sum that the bill of a layout on machines of a list cannot be below. It takes no ceilings, so it is quick.</summary>
internal sealed class BillFloor
{
    /// <summary>What an archive stores differs a little with the size of the batches.</summary>
    private const double StoredShare = 0.9;

    private readonly DesignSpace _space;
    private readonly MachineList _list;
    private readonly double _machine, _checks, _archive, _copy, _copyToRegion;

    /// <summary>Finds the lowest prices of a list.</summary>
    /// <param name="space">The scenario and the target.</param>
    /// <param name="list">The list.</param>
    /// <param name="headroom">How far ceilings must lie above the target, as a share of it.</param>
    public BillFloor(DesignSpace space, MachineList list, double headroom)
    {
        (ExperimentDefinition scenario, double tps) = (space.Now.Experiment, space.Target.Tps);
        (_space, _list, _machine) = (space, list, list.Types.Min(type => type.Price));
        double cores = scenario.Crypto.Scheme == SignatureScheme.None ? 0 : tps * (1 + headroom) * scenario.AdmissionCheckNs() / 1e9;
        _checks = cores * list.Types.Min(type => type.Price / (type.Threads * type.Yield.Value));
        double perGiB = list.Types.Any(type => type.Local is not null) ? 0 : list.Volumes.Select(v => v.PricePerGiB).DefaultIfEmpty().Min();
        var disks = new DiskNeeds(scenario, tps, space.Rules);
        _archive = StoredShare * perGiB / (1 << 30) * scenario.Deployment.Containers.Where(DiskFootprint.Archives)
            .Select(archive => disks.Stored(archive) / archive.Nodes.Count / space.Rules.UtilisationMax).DefaultIfEmpty().Min();
        double bytes = tps * scenario.TransactionBytes * WireCompression.OfTransactions(scenario);
        double gibibytes = bytes * Bill.HoursPerMonth * 3_600 / (1 << 30);
        _copy = gibibytes * Math.Min(list.BetweenZones ?? 0, list.BetweenRegions ?? 0);
        _copyToRegion = scenario.Deployment.Containers.Any(c => c.Region is null) ? _copy : gibibytes * (list.BetweenRegions ?? 0);
    }

    /// <summary>The cheapest machines that can hold the states and check all signatures, the disks of the archives, the traffic of the
    /// gateways, and one copy of all transactions for each further site of validators.</summary>
    /// <param name="placed">A layout in which every container and gateway has a host.</param>
    public double Of(Design placed)
    {
        BilledMachine[] all = [.. BilledMachine.AllOf(placed.Experiment.Deployment)];
        BilledMachine[] bought = [.. all.Where((_, index) => !_space.OwnsHost(index))];
        var disks = new DiskNeeds(placed.Experiment, _space.Target.Tps, _space.Rules);
        double state = placed.Entries.Where(c => c.Role != NodeRole.Slim).Min(c => disks.ForStates(c) / c.Nodes.Count);
        ILookup<bool, double> byAdmitting = bought.ToLookup(
            machine => machine.Containers.Any(c => c.Role == placed.Experiment.Workload.SubmitTo), machine => Holding(machine, state));
        double checks = bought.Length < all.Length ? 0 : _checks;
        double machines = byAdmitting[false].Sum() + Math.Max(byAdmitting[true].Sum(), checks);
        int archives = bought.SelectMany(machine => machine.Containers).Count(DiskFootprint.Archives);
        ILookup<string?, string?> zones = placed.Experiment.Deployment.Containers
            .Where(c => c.Role == NodeRole.Validator).ToLookup(c => c.Region, c => c.Zone);
        double copies = ((zones.Count - 1) * _copyToRegion) + (zones.Sum(region => region.Distinct().Count() - 1) * _copy);
        double passedOn = Bill.HoursPerMonth * 3_600 * SiteTraffic.OfGateways(placed.Experiment, _space.Target.Tps)
            .Sum(flow => flow.Sum() * (SiteTraffic.PricePerByte(_space.Rules, flow.Key.Border) ?? 0));
        return Math.Floor(machines + (archives * _archive) + passedOn + copies);
    }

    /// <summary>The lowest price of a machine with room for the states of its nodes, on volumes or on a disk of its own.</summary>
    /// <param name="machine">The machine.</param>
    /// <param name="state">The bytes that one node needs.</param>
    private double Holding(BilledMachine machine, double state)
    {
        int nodes = machine.Containers.Where(c => c is { Role: not NodeRole.Slim, Volume: null }).Sum(c => c.Nodes.Count);
        double bytes = Math.Min(nodes * state, DiskFootprint.SizeMax.Bytes);
        bool maySpin = MachineNeed.MaySpin(machine.Containers, _list);
        IEnumerable<double> onVolumes = _list.Volumes.Where(volume => maySpin || !volume.IsSpinning)
            .Select(volume => _machine + (volume.PricePerGiB * bytes / (1 << 30)));
        IEnumerable<double> onOwnDisk = _list.Types
            .Where(type => type.Local is { } own && own.Bytes >= bytes && (maySpin || !own.IsSpinning)).Select(type => type.Price);
        return onVolumes.Concat(onOwnDisk).DefaultIfEmpty(_machine).Min();
    }
}
