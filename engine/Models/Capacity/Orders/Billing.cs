using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>Writes the bill of a design: from the machines that it has bought, or else from the prices of parts.</summary>
public sealed class Billing
{
    private readonly ExperimentDefinition _experiment;
    private readonly double _tps;
    private readonly PlanRules _rules;
    private readonly DiskNeeds _disks;

    private Billing(ExperimentDefinition experiment, double tps, PlanRules rules) =>
        (_experiment, _tps, _rules, _disks) = (experiment, tps, rules, new DiskNeeds(experiment, tps, rules));

    /// <summary>The bill of a scenario as it is, with the disks that it would need.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="tps">Its load in transactions per second; above 0.</param>
    /// <param name="rules">The prices of parts, the horizon and the fixed hosts.</param>
    public static Bill Of(ExperimentDefinition experiment, double tps, PlanRules rules) => Of(new Design(experiment, []), tps, rules);

    internal static Bill Of(Design design, double tps, PlanRules rules)
    {
        var billing = new Billing(design.Experiment, tps, rules);
        Deployment deployment = design.Experiment.Deployment;
        BilledMachine[] machines = [.. BilledMachine.AllOf(deployment)];
        IEnumerable<BillLine> hardware = machines.SelectMany((machine, index) =>
            design.Bought.TryGetValue(machine.Id, out MachineOffer? offer) ? billing.Bought(machine, offer, design)
            : billing.FromParts(machine, isOwned: machine.Host is not null && rules.OwnsHost(index)));
        BillLine[] lines =
        [
            .. hardware.Concat(billing.Gateway()).Concat(billing.Traffic(machines))
                .Select(line => line with { Price = line.Price is { } price ? Math.Round(price, 2) : null }),
        ];
        return new Bill(rules.Machines?.Currency ?? "EUR", rules.Machines?.Source ?? rules.Prices.Source,
            rules.HorizonOfBill(design.Experiment), lines, [.. billing.Unpriced(lines)])
        {
            Notes = rules.Machines?.Remarks ?? rules.Prices.Remarks,
        };
    }

    private static string Parts(double cores, ByteCount memory) =>
        $"{NumberFormat.Number(cores)} {(cores == 1 ? "core" : "cores")}, {NumberFormat.Number(memory.Bytes / 1e9)} GB";

    private IEnumerable<BillLine> Bought(BilledMachine machine, MachineOffer offer, Design design)
    {
        yield return new BillLine(BillKind.Machine, machine, offer.Type.Name, offer.Type.Price) { Type = offer.Type };
        yield return Storage(machine, offer.Disk, [.. machine.Containers.Where(c => c.Volume is null)]);
        foreach (Container archive in machine.Containers.Where(c => design.Volumes.ContainsKey(c.Id)))
            yield return Storage(machine, design.Volumes[archive.Id], [archive]);
    }

    private BillLine Storage(BilledMachine machine, DiskOffer disk, Container[] users)
    {
        (string item, double? price) = disk.Provisioned is null
            ? ($"local {NumberFormat.DiskSize(disk.Bytes / disk.Count)}", 0)
            : ($"{disk.Name} {disk.Provisioned}", disk.Price > 0 ? disk.Price : (double?)null);
        return new BillLine(BillKind.Storage, machine, item, price)
        {
            Count = disk.Count,
            Bytes = disk.Bytes,
            Disk = disk,
            Users = users,
            StoredBytes = _disks.Stored(users),
            SnapshotBytes = _disks.ForSnapshots(users),
        };
    }

    private IEnumerable<BillLine> FromParts(BilledMachine machine, bool isOwned)
    {
        bool isPriced = _rules.Machines is null && !isOwned;
        (double cores, ByteCount memory, ByteCount? stated) = machine.Host is { } host ? (host.Cores, host.Memory, host.Disk?.Size)
            : (machine.Containers[0].Cores, machine.Containers[0].Memory, machine.Containers[0].DiskSize);
        Bandwidth nic = machine.Host?.Nic ?? _experiment.Network.Nic;
        var disk = DiskModel.Of(_experiment.Costs, machine.Host?.Disk);
        double stored = _disks.Stored(machine.Containers);
        double size = stated is { } room && (isOwned || room.Bytes >= stored) ? room.Bytes : _disks.Size(machine.Containers).Bytes;
        string parts = Parts(cores, memory) + (nic.IsUnlimited ? "" : $", {NumberFormat.BitRate(nic.BitsPerSecond)}");
        string speed = disk.Writes.IsUnlimited ? "" : $", {NumberFormat.ByteRate(disk.Writes.BytesPerSecond)}, sync {disk.SyncLatency}";
        double storage = _rules.Prices.OfDisk(disk) + (size / 1e9 * (_rules.Prices.Storage ?? 0));
        yield return isPriced ? new BillLine(BillKind.Machine, machine, parts, _rules.Prices.OfMachine(cores, memory, nic))
            : new BillLine(BillKind.Machine, machine, $"your own: {parts}", null);
        yield return new BillLine(BillKind.Storage, machine, NumberFormat.DiskSize(size) + speed, isPriced ? storage : null)
        {
            Bytes = size,
            Users = machine.Containers,
            StoredBytes = stored,
            SnapshotBytes = _disks.ForSnapshots(machine.Containers),
        };
    }

    /// <summary>A rollout always has a gateway and monitoring, which need a machine even if the scenario names none.</summary>
    private IEnumerable<BillLine> Gateway()
    {
        Deployment deployment = _experiment.Deployment;
        if (_rules.Machines is not null || deployment.Gateways.Count > 0 || deployment.Containers.All(c => c.Host is not null))
            yield break;
        Reservation[] services = Gateways.Services(_experiment, Placement.FreeNames(deployment, "gateway").First(), _tps);
        (double cores, ByteCount memory) = (Math.Ceiling(services.Sum(s => s.Cores)),
            ContainerSizes.Memory(services.Sum(s => s.Memory.Bytes)));
        var nic = new Bandwidth(Gateways.BytesPerSecond(_experiment, _tps) / _rules.UtilisationMax);
        var machine = new BilledMachine(services[0].Host, null, [], [.. services.Select(s => s.Name)]);
        yield return new BillLine(BillKind.Machine, machine, Parts(cores, memory), _rules.Prices.OfMachine(cores, memory, nic));
    }

    private IEnumerable<BillLine> Traffic(BilledMachine[] machines)
    {
        IReadOnlyDictionary<(string, Border), double> flows = SiteTraffic.Of(_experiment, _tps);
        ILookup<(string, Border), double> passed = SiteTraffic.OfGateways(_experiment, _tps);
        return from border in Enum.GetValues<Border>()
               from machine in machines
               let perSecond = machine.Containers.Sum(c => flows.GetValueOrDefault((c.Id, border))) + passed[(machine.Id, border)].Sum()
               let bytes = perSecond * Bill.HoursPerMonth * 3_600
               where bytes > 0
               let item = border == Border.Zone ? "between zones" : "between regions"
               select new BillLine(BillKind.Traffic, machine, item, bytes * SiteTraffic.PricePerByte(_rules, border)) { Bytes = bytes };
    }

    private IEnumerable<string> Unpriced(BillLine[] lines)
    {
        int Without(BillKind kind) => lines.Count(line => line.Kind == kind && line.Price is null);
        if (Without(BillKind.Machine) > 0)
            yield return "your own servers";
        if (Without(BillKind.Storage) > Without(BillKind.Machine) || _rules is { Machines: null, Prices.Storage: null })
            yield return "the size of disks";
        if (Without(BillKind.Traffic) > 0)
            yield return "traffic between zones and regions";
        else if (!_experiment.Deployment.HasBorders() && lines.Count(line => line.Kind == BillKind.Machine) > 1)
            yield return "traffic between zones (none are stated)";
        if (_experiment.Live.Services.Postgres is not null || _experiment.Deployment.Infrastructure.Any(r => r.Name == "postgres"))
            yield return "PostgreSQL's data";
        foreach (string item in (string[])["clients' traffic", "system disks", "backups", "staff", "tax"])
            yield return item;
    }
}
