using Aurigraph.Capacity.Hardware;
using Aurigraph.Capacity.Planning;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Orders;

/// <summary>Lists the figures of what a design buys that are not known exactly, so that its scenario states their ranges.</summary>
internal static class UncertainFigures
{
    public static IEnumerable<RangedKey> Of(Design design, DesignSpace space)
    {
        IEnumerable<RangedKey> OfClass(int? host)
        {
            DiskModel DiskIn(Design of) => DiskModel.Of(of.Experiment.Costs, host is { } index ? of.Hosts[index].Disk : null);
            bool isBought = (host is not { } own || design.Hosts[own].Disk?.Bandwidth is not null) && DiskIn(design) != DiskIn(space.Now);
            return space.Rules.Prices.Disks.Where(offer => isBought && offer.Speed.Model == DiskIn(design)).Take(1)
                .SelectMany(offer => offer.Speed.Ranges("the disk", host));
        }
        IEnumerable<RangedKey> ofVolumes =
            from container in design.Experiment.Deployment.Containers.Index()
            where design.Volumes.ContainsKey(container.Item.Id)
            let volume = design.Volumes[container.Item.Id]
            from key in volume.Speed.Ranges(volume.Name, host: 0)
            select key with { Path = $"deployment.containers[{container.Index}].volume.{key.Path.Split('.')[^1]}" };
        return OfClass(host: null).Concat(ofVolumes).Concat(design.Hosts.SelectMany((host, index) =>
            design.Bought.TryGetValue(host.Id, out MachineOffer? offer) ? OfMachine(offer, index) : OfClass(index)));
    }

    private static IEnumerable<RangedKey> OfMachine(MachineOffer offer, int host) =>
    [
        .. RangedKey.Of($"deployment.hosts[{host}].nic", "NIC", offer.Type.Name, offer.Type.Nic,
            bytes => KeyText.Network(new Bandwidth(Math.Floor(bytes)))),
        .. RangedKey.Of($"deployment.hosts[{host}].smtYield", "speed", "a shared core's thread", offer.Type.Yield, KeyText.Plain),
        .. offer.Disk.Speed.Ranges(offer.Disk.Name, host),
    ];
}
