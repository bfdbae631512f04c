using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <content>What the threads and processes of this project's node cost, on cores that are all busy. Threads for jobs never sleep there, so
/// handing a job over is free.</content>
internal sealed partial class DemandModel
{
    private void Run(Demand demand, OriginLoad[] origins, double batches)
    {
        // Events that find a loop at unrelated instants: a batch for every node, and for an origin each submission and its check.
        double[] events = [.. _containers.Select(c => c.Role == NodeRole.Validator || c.Follow != StreamContent.None ? batches : 0)];
        demand.DriverCores += (Cost(NodeCost.DriverIdle) + (demand.Tps * Cost(NodeCost.DriverPerTransaction))
            + (batches * Cost(NodeCost.DriverPerBatch)) + (origins.Sum(o => o.Groups) * Cost(NodeCost.DriverPerSubmission))) / 1e9;
        double[] loops = [.. _containers.Select((_, c) => demand.Loops[c] + demand.Loops[_layout.Others(c).Loop])];
        if (_layout.Others(_layout.Leader) != _layout.Leading)
            loops[_layout.Leader] += demand.Loops[_layout.Leading.Loop];
        for (int i = 0; i < origins.Length; i++)
        {
            (OriginLoad origin, Party self) = (origins[i], _layout.Origin(i));
            double before = self == _layout.Leading ? demand.Loops[self.Loop] : 0;
            OnLoop(demand, self, Work.Requests,
                (origin.Groups * Cost(NodeCost.Submission)) + (origin.Rate * _bytes * _costs.MessagePerByteNs));
            if (_traffic is not null)
                Serve(demand, _traffic, origin, self);
            OnLoop(demand, self, Work.Batching, origin.Batches * Cost(NodeCost.BatchConstant));
            loops[self.Container] += demand.Loops[self.Loop] - before;
            bool checksLater = IsSigned && _traffic is not { Polls: true };
            events[self.Container] += origin.Groups * (checksLater ? 2 : 1) / _containers[self.Container].Nodes.Count;
            demand.Allocated[self.Container] +=
                (origin.Groups * Cost(NodeCost.AllocationPerMessage)) + (UnpooledBytes(origin) * Cost(NodeCost.AllocationPerByte));
        }
        for (int c = 0; c < _containers.Count; c++)
        {
            Wake(demand, c, events[c], loops[c]);
            Collect(demand, c);
            Charge(demand, c, Work.Idling,
                (_containers[c].Processes * Cost(NodeCost.IdlePerProcess)) + (_containers[c].Nodes.Count * Cost(NodeCost.IdlePerNode)));
        }
    }

    /// <summary>The bytes per second of submissions that an origin reads into new memory.</summary>
    private double UnpooledBytes(OriginLoad origin)
    {
        double bytes = origin.Rate * _bytes;
        bool areLarge = bytes >= origin.Groups * PooledBodies.BytesMin;
        return areLarge && PooledBodies.IncludeSubmissions(_experiment) ? 0 : bytes;
    }

    /// <summary>The requests of an origin's clients, in a public protocol.</summary>
    private void Serve(Demand demand, ClientTraffic traffic, OriginLoad origin, Party self)
    {
        (Container container, double group) = (_containers[origin.Container], origin.Rate / origin.Groups);
        double Price(NodeCost cost, double amount) => Cost(cost) * amount;
        Compute(demand, origin.Container, Work.Requests, origin.Groups, traffic.ServingNs(group, Price),
            traffic.Polls ? container.WholeCores : 1);
        OnLoop(demand, self, Work.Requests, traffic.Polls ? Price(NodeCost.StatusPerTransaction, origin.Rate) : 0);
        demand.Allocated[origin.Container] += origin.Groups * traffic.Allocated(group, Price);
        demand.DriverCores += origin.Groups * traffic.DrivingNs(group, Price) / 1e9;
        if (!traffic.PassesNicOf(container))
            return;
        demand.Ingress[_layout.Machine[origin.Container]] += origin.Groups * traffic.BytesIn(group);
        demand.Egress[_layout.Machine[origin.Container]] += origin.Groups * traffic.BytesOut(group);
    }

    /// <summary>Only an event that finds its loop asleep wakes it. A loop does not sleep while it works or waits for a core, so wake-ups
    /// vanish when loops fill their threads or the cores.</summary>
    private void Wake(Demand demand, int container, double eventsPerNode, double loopsNs)
    {
        Container of = _containers[container];
        double free = Math.Max(0, 1 - (loopsNs / 1e9 / Math.Min(of.Cores, of.Nodes.Count)));
        double wakes = free * eventsPerNode / (1 + (eventsPerNode * UntilRunning(container)));
        double cold = Cold(eventsPerNode * of.Nodes.Count / of.Processes);
        Charge(demand, container, Work.Waking, of.Nodes.Count * wakes * (Cost(NodeCost.WakeUp) + (cold * Cost(NodeCost.ColdWakeUp))));
    }

    /// <summary>A collection uses one core. If it stops the only process of a container, cores that nobody else may use are lost,
    /// too.</summary>
    private void Collect(Demand demand, int container)
    {
        Container of = _containers[container];
        double nanoseconds = demand.Allocated[container] / NodeCosts.CollectionBytes * Cost(NodeCost.Collection);
        demand.Paused[container] = nanoseconds / 1e9 / of.Processes;
        Charge(demand, container, Work.Collecting, nanoseconds * (of is { Processes: 1, Host: null, HasQuota: false } ? of.Cores : 1));
    }

    /// <summary>CPU nanoseconds per second for the syncs of one node. Writes that arrive while its thread waits for a core or for the disk
    /// share the next sync.</summary>
    private double SyncsNs(int container, double writes)
    {
        double cycle = UntilRunning(container) + (Cost(NodeCost.SyncCpu) / 1e9)
            + _layout.DiskUsedBy(container).SyncLatency.Seconds;
        double syncs = writes / (1 + (writes * cycle));
        return syncs * (Cost(NodeCost.SyncCpu) + (Cold(syncs) * Cost(NodeCost.ColdSync)));
    }

    /// <summary>The share of some code that caches have lost when it runs again.</summary>
    public static double Cold(double runsPerSecond) => 1 / (1 + (runsPerSecond * NodeCosts.HalfColdNanoseconds / 1e9));

    /// <summary>Seconds until a thread that wakes gets one of the busy cores, at most: each is free again within a quantum.</summary>
    private double UntilRunning(int container) => (Cost(NodeCost.WakeUpLatency) + (_quantum / _containers[container].WholeCores)) / 1e9;
}
