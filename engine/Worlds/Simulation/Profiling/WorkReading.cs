using Aurigraph.Measurement;
using Aurigraph.Measurement.Profiles;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Network;
using Aurigraph.Simulation.World;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Profiling;

/// <summary>What all resources of a world have worked on, up to one instant.</summary>
internal sealed class WorkReading
{
    private readonly SimulatedWorld _world;
    private readonly NodeMap<WorkTimes> _loops = new(), _otherThreads = new();

    // By disk, by direction of a NIC, and by host.
    private readonly Dictionary<object, WorkTimes> _devices = [];

    public WorkReading(SimulatedWorld world)
    {
        _world = world;
        foreach (SimulatedNode node in world.Nodes)
        {
            (_loops.At(node.Id), _otherThreads.At(node.Id)) = (node.Times.OnLoop(), node.Times.Elsewhere());
            foreach (NetworkPath path in node.NetworkNode.Paths.Values().Where(path => !path.IsLocal))
                AddTraffic(path);
        }
        foreach (SimulatedContainer container in world.Containers)
        {
            ReadDisk(container.Disk);
            AddClients(container.Network.Host.EgressLane);
            AddClients(container.Network.Host.IngressLane);
        }
        foreach (SimulatedHost host in world.Hosts)
        {
            long inContainers = world.Containers.Where(c => c.Host == host).Sum(c => c.Cores.BusyTime().Nanoseconds);
            OfDevice(host)[WorkKind.Services] = Math.Max(0, host.Cores.BusyTime(world.Kernel.Now).Nanoseconds - inContainers);
        }
    }

    /// <summary>The work of a resource; none if it is not a resource of nodes, such as a link or a window.</summary>
    public WorkTimes Of(Bottleneck resource)
    {
        ResourcePlace place = resource.Place;
        SimulatedContainer[] here = [.. _world.Containers.Where(c => place.IsAt(c.Definition.Id, c.Definition.Host, c.Definition.Nodes))];
        if (here.Length == 0)
            return new WorkTimes();
        SimulatedHost? host = place.Kind == PlaceKind.Host ? here[0].Host : null;
        NetworkHost nic = host?.Network ?? here[0].Network.Host;
        return resource.Name switch
        {
            "cpu" => OfCores(here, host),
            "event-loop" => OfLoop(place.Node),
            "apply" => OfApplying(place.Node),
            "disk" => OfDevice(host?.Disk ?? here[0].Disk),
            "egress" => OfDevice(nic.EgressLane),
            "ingress" => OfDevice(nic.IngressLane),
            "log-writer" => new WorkTimes { [WorkKind.LogWrites] = _otherThreads[place.Node]![WorkKind.LogWrites] },
            "archive-writer" => new WorkTimes { [WorkKind.Archive] = _otherThreads[place.Node]![WorkKind.Archive] },
            _ => new WorkTimes(),
        };
    }

    private WorkTimes OfDevice(object device) => _devices.TryGetValue(device, out WorkTimes? known) ? known : _devices[device] = new();

    private WorkTimes OfNode(NodeId node) => new WorkTimes().Add(_loops[node]!).Add(_otherThreads[node]!);

    private WorkTimes OfCores(SimulatedContainer[] containers, SimulatedHost? host)
    {
        var times = new WorkTimes();
        foreach (SimulatedNode node in containers.SelectMany(container => container.Nodes))
            times.Add(OfNode(node.Id));
        return host is null ? times : times.Add(OfDevice(host));
    }

    /// <summary>The utilisation of a loop leaves out its wake-ups and the time for which collections stop it.</summary>
    private WorkTimes OfLoop(NodeId node)
    {
        WorkTimes times = new WorkTimes().Add(_loops[node]!);
        (times[WorkKind.WakeUps], times[WorkKind.Collections]) = (0, 0);
        return times;
    }

    /// <summary>Looking up accounts overlaps with executing, so only the slower of the two counts.</summary>
    private WorkTimes OfApplying(NodeId node)
    {
        WorkTimes all = OfNode(node);
        return _world.Find(node).WaitsForAccounts ? new WorkTimes { [WorkKind.StateReads] = all[WorkKind.StateReads] } : new WorkTimes
        {
            [WorkKind.Applying] = all[WorkKind.Applying],
            [WorkKind.Contracts] = all[WorkKind.Contracts],
            [WorkKind.Queries] = _loops[node]![WorkKind.Queries],
        };
    }

    private void ReadDisk(VirtualDisk disk)
    {
        for (WorkKind work = WorkKind.LogWrites; work <= WorkKind.LogReads; work++)
            OfDevice(disk)[work] = disk.TimeOn(work).Nanoseconds;
    }

    private void AddTraffic(NetworkPath path)
    {
        WorkKind work = path.To.Id.Role != NodeRole.Validator ? WorkKind.Stream
            : path.From.Id.Role == NodeRole.Validator ? WorkKind.Replication : WorkKind.Bodies;
        foreach (Lane lane in (Lane[])[path.From.Container.Host.EgressLane, path.To.Container.Host.IngressLane])
            OfDevice(lane)[work] += lane.TimeFor(path.SentBytes).Nanoseconds;
    }

    /// <summary>Clients have taken the time of a NIC that the traffic between nodes does not explain.</summary>
    private void AddClients(Lane lane) =>
        OfDevice(lane)[WorkKind.Requests] += Math.Max(0, lane.Usage().Busy.Nanoseconds - OfDevice(lane).Total);
}
