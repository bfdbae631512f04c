using Aurigraph.Experiment;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Simulation.Memory;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>Keeps the memory of each simulated process at that of a real one: see <see cref="ProcessFootprint"/>. It reads counters at
/// intervals, so messages and transactions cost no work here.</summary>
internal sealed class FootprintKeeper : IKernelEvent
{
    /// <summary>Live processes read their memory as often.</summary>
    private static readonly Duration Interval = Duration.FromMilliseconds(200);

    /// <summary>Records compare lists by reference.</summary>
    private static readonly NodeId[] NoNodes = [];

    private readonly SimulatedWorld _world;
    private readonly NodeCosts _costs;
    private readonly List<(SimulatedContainer Container, int Process, ProcessFootprint Footprint)> _processes = [];

    // For each process, what its mempools held when the first transaction became final.
    private readonly long[] _early;
    private long _final;
    private long _batches;

    /// <summary>Gives the processes their memory, now and from now on. Their nodes must have been started.</summary>
    public FootprintKeeper(SimulatedWorld world)
    {
        (_world, _costs) = (world, world.Experiment.Costs.Node);
        // A budget takes a pass over the deployment, so equal containers share one.
        Dictionary<(Container Settings, int Nodes), ProcessFootprint> kinds = [];
        foreach (SimulatedContainer container in world.Containers.Where(c => !c.LacksMemory))
        {
            Container definition = container.Definition;
            (Container, int) kind = (definition with { Id = "", Nodes = NoNodes }, definition.Nodes.Count);
            if (!kinds.TryGetValue(kind, out ProcessFootprint? fresh))
                kinds[kind] = fresh = new ProcessFootprint(world.Experiment, definition);
            for (int process = 0; process < definition.Processes; process++)
                _processes.Add((container, process, fresh.Copy()));
        }
        _early = new long[_processes.Count];
        Fire(0);
    }

    /// <inheritdoc/>
    public void Fire(long argument)
    {
        (long final, long batches) = (_world.Recorder.Transactions.Final, _world.Recorder.Commits.Batches);
        var period = new ProcessLoad(Interval.Seconds, 0, final - _final, batches - _batches);
        (_final, _batches) = (final, batches);
        for (int i = 0; i < _processes.Count; i++)
            Update(_processes[i].Container, _processes[i].Process, _processes[i].Footprint, period, ref _early[i]);
        _world.Kernel.PostAfter(Interval, this);
    }

    private void Update(SimulatedContainer container, int process, ProcessFootprint footprint, ProcessLoad period, ref long early)
    {
        ContainerMemory memory = container.Memory;
        int count = container.Nodes.Count / container.Definition.Processes;
        (int up, long log, long mempool, long bodies, bool flushesWait) = (0, 0, 0, 0, false);
        for (int index = process * count; index < (process + 1) * count; index++)
        {
            SimulatedNode node = container.Nodes[index];
            up += node.IsUp ? 1 : 0;
            log += memory.UsedBy(index, MemoryAccount.Log).Bytes;
            mempool += memory.UsedBy(index, MemoryAccount.Mempool).Bytes;
            bodies += memory.UsedBy(index, MemoryAccount.Bodies).Bytes;
            flushesWait |= node.StoreDebt > container.Store.StopBytes.Bytes;
        }
        // A simulated load begins before the first election, and that backlog is no property of the design.
        early = _final == period.Transactions ? Math.Max(early, mempool) : early;
        FootprintParts parts = footprint.Advance(period with
        {
            Nodes = up,
            LogEntries = (double)log / (WireFormat.EntryHeader + WireFormat.Reference),
            MempoolBytes = _world.Kernel.Now < _world.Window.Start ? Math.Max(0, mempool - early) : mempool,
            BodyBytes = _world.Kernel.Now < _world.Window.Start ? 0 : bodies,
            FlushesWait = flushesWait,
        });
        double heap = Math.Min(parts.HeapBytes(_costs), Math.Max(0, footprint.Budget.HeapForLoad.Bytes - log - mempool - bodies));
        memory.SetResident(process, new ResidentMemory(
            (long)parts.IdleBytes(_costs), (long)parts.StateBytes, (long)parts.BufferBytes, (long)(heap + parts.CopyBytes)));
    }
}
