using Aurigraph.Experiment;
using Aurigraph.NetworkModels;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <summary>Computes the demand of a network for its resources at a rate: every message of the steady state, charged to both ends, all CPU
/// work and all disk writes. Faults, requests for missing bodies, elections and snapshots are not included.</summary>
/// <remarks>This file charges costs to resources. DemandModel.Flows.cs lists the messages, computations and writes, and
/// DemandModel.Runtime.cs what threads and processes cost.</remarks>
internal sealed partial class DemandModel
{
    private readonly ExperimentDefinition _experiment;
    private readonly CostTable _costs;
    private readonly Layout _layout;
    private readonly IReadOnlyList<Container> _containers;
    private readonly long _bytes;
    private readonly double _pieceMin;
    private readonly double _quantum;
    private readonly double _bodyWindow;
    private readonly ByteCount _observerWindow;
    private readonly double _emulationNs;
    private readonly ClientTraffic? _traffic;

    public DemandModel(Layout layout)
    {
        _layout = layout;
        _experiment = layout.Experiment;
        _costs = _experiment.Costs;
        _traffic = ClientTraffic.Of(_experiment);
        _containers = layout.Containers;
        _bytes = _experiment.TransactionBytes;
        _quantum = _costs.Quantum.Nanoseconds;
        _pieceMin = Granularity.PieceNanosecondsMin(_costs);
        _bodyWindow = LoadWindows.OfBodies(_experiment).Bytes;
        _observerWindow = LoadWindows.OfObservers(_experiment);
        _emulationNs = _experiment.Live.EmulateNetwork && _experiment.Workload.ClientHost is not null
            ? Cost(NodeCost.EmulationPerMessage) : 0;
    }

    /// <summary>Is told the bytes per second of each flow between containers on different machines.</summary>
    public Action<Container, Container, double>? OnSent { get; init; }

    public Demand At(double tps)
    {
        var demand = new Demand(tps, _containers.Count, _layout.Machines, _layout.Disks, _layout.Parties);
        OriginLoad[] origins = OriginLoad.Of(_experiment, _layout.Origins, tps, _layout.Round());
        double batches = origins.Sum(o => o.Batches);
        Admit(demand, origins);
        Disseminate(demand, origins);
        Order(demand, batches);
        Apply(demand, origins, batches);
        Feed(demand, origins, batches);
        Query(demand, origins);
        if (_costs.Node.IsStated)
            Run(demand, origins, batches);
        return demand;
    }

    /// <summary>Charges messages from nodes of one container to nodes of another container or of the same one. Compression leaves
    /// their <see cref="RandomBytes"/> as they are.</summary>
    private void Send(
        Demand demand, Party sender, Party receiver, double messages, double bytesEach, double randomEach = 0, bool follows = false)
    {
        if (messages <= 0)
            return;
        (int from, int to) = (sender.Container, receiver.Container);
        double onWire =
            IsCompressed(bytesEach) ? bytesEach * _experiment.Network.Compression!.RatioWith(randomEach / bytesEach) : bytesEach;
        double cost = messages * (_costs.MessageConstantNs + (_costs.MessagePerByteNs * onWire));
        double packed = IsCompressed(bytesEach) ? messages * bytesEach : 0;
        bool leavesLoop = _costs.Node.IsStated && onWire >= LargeSends.BytesMin && LargeSends.LeaveLoop(_experiment, _containers[from]);
        double handedOver = leavesLoop ? messages * onWire * _costs.MessagePerByteNs : 0;
        OnLoop(demand, sender, Work.Messages, cost - handedOver + (packed * _costs.CompressPerByteNs), follows);
        Charge(demand, from, Work.Messages, handedOver, follows);
        OnLoop(demand, receiver, Work.Messages, cost + (packed * _costs.DecompressPerByteNs), follows);
        Charge(demand, from, Work.Messages, messages * _emulationNs, follows);
        demand.Allocated[from] += messages * Cost(NodeCost.AllocationPerMessage);
        bool isPooled = onWire >= PooledBodies.BytesMin && PooledBodies.AreKept(_experiment.Network);
        double allocatedEach = isPooled ? 0 : onWire * Cost(NodeCost.AllocationPerByte);
        demand.Allocated[to] += messages * (Cost(NodeCost.AllocationPerMessage) + allocatedEach);
        double bytes = messages * onWire;
        if (_layout.IsLocal(from, to))
        {
            demand.Local[_layout.Machine[from]] += bytes;
            return;
        }
        OnSent?.Invoke(_containers[from], _containers[to], bytes);
        demand.Egress[_layout.Machine[from]] += bytes;
        demand.Ingress[_layout.Machine[to]] += bytes;
        LinkModel link = _layout.Link(from, to);
        if (link.Bandwidth.IsUnlimited)
            return;
        (string From, string To, double Links) ends = _containers[from].Region is { } a && _containers[to].Region is { } b
            ? (a, b, 1) : (_containers[from].Id, _containers[to].Id, _containers[from].Nodes.Count * _containers[to].Nodes.Count);
        demand.Links[(ends.From, ends.To)] =
            (demand.Links.GetValueOrDefault((ends.From, ends.To)).Bytes + bytes, link.Bandwidth.BytesPerSecond * ends.Links);
    }

    /// <summary>The digests and signatures in a message with so many references and bytes of bodies.</summary>
    private double RandomBytes(double references, double bodies) =>
        (references * WireSizes.Digest) + (bodies * WireCompression.SignatureShare(_experiment));

    private bool IsCompressed(double bytes) => _experiment.Network.Compression is { } compression && bytes >= compression.Above.Bytes;

    private double Cost(NodeCost cost) => _costs.Node.Of(cost);

    private static void Charge(Demand demand, int container, Work work, double nanoseconds, bool follows = false) =>
        (follows ? demand.FollowCpu : demand.CommitCpu)[container, (int)work] += nanoseconds;

    private static void OnLoop(Demand demand, Party party, Work work, double nanoseconds, bool follows = false)
    {
        Charge(demand, party.Container, work, nanoseconds, follows);
        demand.Loops[party.Loop] += nanoseconds;
        demand.FollowLoops[party.Loop] += follows ? nanoseconds : 0;
    }

    /// <summary>Charges jobs that each cover one batch. A node with an event loop runs short ones there.</summary>
    private void ForBatch(Demand demand, Party party, Work work, double jobs, double transactions, double nanosecondsEach, bool follows)
    {
        bool applies = work == Work.Applying;
        if (_costs.Node.IsStated && nanosecondsEach <= _quantum && !(applies && _experiment.Workload.Mix is not null)
            && NodeCosts.IsShortJob(applies, (long)transactions, (long)(transactions * _bytes)))
            OnLoop(demand, party, work, jobs * nanosecondsEach, follows);
        else
            Compute(demand, party.Container, work, jobs, nanosecondsEach, applies ? _experiment.ApplyParallelism : 1, follows);
    }

    /// <summary>Charges jobs to the cores of a container. On busy cores, each piece of a job also costs a context switch.</summary>
    private void Compute(
        Demand demand, int container, Work work, double jobs, double nanosecondsEach, int parallelism, bool follows = false)
    {
        if (jobs <= 0 || nanosecondsEach <= 0)
            return;
        double[,] cpu = follows ? demand.FollowCpu : demand.CommitCpu;
        Container of = _containers[container];
        double most = Math.Min(Math.Min(parallelism, of.WholeCores), of.Threads);
        double pieces = Math.Max(1, Math.Min(most, Math.Floor(nanosecondsEach / _pieceMin)));
        double slices = pieces * Math.Max(1, Math.Ceiling(nanosecondsEach / pieces / _quantum));
        cpu[container, (int)work] += jobs * nanosecondsEach;
        cpu[container, (int)Work.Switching] += jobs * slices * _costs.ContextSwitchNs;
    }
}
