using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <content>Work that this project's node does on a single thread, however many cores it has.</content>
internal sealed partial class ResourceList
{
    /// <summary>A saturated loop never sleeps, so it pays for no wake-up.</summary>
    private ResourceModel EventLoop() => new()
    {
        Resource = Resources.EventLoop,
        Law = "event loop",
        Keys = ["machine.coreSpeed", "batching.maxDelay", "batching.maxTransactions", "consensus.appendDelay", "consensus.dissemination"],
        Use = d => Loops(d).Max(l => (l.Busy / _running) + l.Paused),
        Where = d => Loops(d).MaxBy(l => (l.Busy / _running) + l.Paused).Where,
        Formula = d =>
        {
            (_, double busy, double paused) = Loops(d).MaxBy(l => (l.Busy / _running) + l.Paused);
            return $"1 thread / {Figures.Time(busy / d.Tps)} per transaction{Collecting(paused)}";
        },
    };

    /// <summary>The loops that commits wait for, with the shares of the time in which they work and are stopped.</summary>
    private IEnumerable<(string Where, double Busy, double Paused)> Loops(Demand demand)
    {
        double Shared(int c) => demand.Loops[Layout.All(c).Loop] / _containers[c].Nodes.Count;
        double Other(int c) =>
            Shared(c) + (demand.Loops[_layout.Others(c).Loop] / (_containers[c].Nodes.Count - (c == _layout.Leader ? 1 : 0)));
        yield return ("the leader", (Shared(_layout.Leader) + demand.Loops[_layout.Leading.Loop]) / 1e9, demand.Paused[_layout.Leader]);
        for (int c = 0; c < _containers.Count; c++)
        {
            if (_layout.Validators[c] > 0 && _layout.Others(c) != _layout.Leading)
                yield return (_containers[c].Id, Other(c) / 1e9, demand.Paused[c]);
        }
        for (int i = 0; i < _layout.Origins.Length; i++)
        {
            Party origin = _layout.Origin(i);
            if (origin != _layout.Leading)
                yield return (_layout.Origins[i].Node.ToString(), (Other(origin.Container) + demand.Loops[origin.Loop]) / 1e9,
                    demand.Paused[origin.Container]);
        }
    }

    /// <summary>A node prepares a checkpoint on one core and then writes it. Meanwhile it applies only as much as the other half of its
    /// write buffers holds.</summary>
    private ResourceModel Checkpoints()
    {
        int slowest = Scarcest(Enumerable.Range(0, _containers.Count).Where(c => _containers[c].Role == NodeRole.Validator),
            c => (CheckpointTimes(c).Cpu + CheckpointTimes(c).Disk) / _layout.StoreOf(c).CheckpointTransactionsMax);
        double transactions = Math.Max(1, _layout.StoreOf(slowest).CheckpointTransactionsMax);
        (double cpu, double disk) = CheckpointTimes(slowest);
        return new ResourceModel
        {
            Resource = Resources.Checkpoints,
            Law = "checkpoints",
            Keys = ["storage.writeBuffer", "storage.writeBuffers", "deployment.containers[].memory", "machine.coreSpeed",
                "costs.diskBandwidth"],
            Use = d => d.Tps * (cpu + disk + (cpu * Stretch(d.Paused[slowest]))) / transactions / _running,
            Where = _ => "every validator",
            Formula = d => $"{Figures.Scaled(transactions)} transactions in half of the write buffers / ({Figures.Time(cpu)} of CPU time + "
                + $"{Figures.Time(disk)} of disk time){Collecting(d.Paused[slowest])}",
        };
    }

    /// <summary>While a validator writes a whole checkpoint, it applies only as many entries as its log has room for.</summary>
    private ResourceModel WholeCheckpoints()
    {
        int slowest = Scarcest(Enumerable.Range(0, _containers.Count).Where(c => _containers[c].Role == NodeRole.Validator),
            c => (CheckpointTimes(c).Cpu + CheckpointTimes(c).Disk) / _layout.StoreOf(c).Whole!.Entries);
        int entries = _layout.StoreOf(slowest).Whole!.Entries;
        (double cpu, double disk) = CheckpointTimes(slowest);
        return new ResourceModel
        {
            Resource = Resources.Checkpoints,
            Law = "checkpoints",
            Keys = ["deployment.containers[].memory", "batching.maxTransactions", "machine.coreSpeed", "costs.diskBandwidth"],
            Use = d => d.Batches * (cpu + disk + (cpu * Stretch(d.Paused[slowest]))) / entries / _running,
            Where = _ => "every validator",
            Formula = d => $"{Figures.Scaled(entries)} entries between whole checkpoints x {Figures.Number(d.Tps / d.Batches)} "
                + $"transactions / ({Figures.Time(cpu)} of CPU time + {Figures.Time(disk)} of disk time){Collecting(d.Paused[slowest])}",
        };
    }

    private (double Cpu, double Disk) CheckpointTimes(int container)
    {
        StoreModel store = _layout.StoreOf(container);
        DiskModel disk = _layout.DiskOf(_layout.Machine[container]);
        if (store.Whole is { } whole)
            return (whole.CpuNs(_experiment.Costs.Node) / 1e9, _experiment.Storage.Sync == SyncMode.None
                ? 0 : (whole.Syncs * disk.SyncLatency.Seconds) + (whole.Bytes / disk.Writes.BytesPerSecond));
        return (store.CheckpointNs(_experiment.Costs.Node, store.CheckpointTransactionsMax) / 1e9, _experiment.Storage.Sync == SyncMode.None
            ? 0 : disk.SyncLatency.Seconds + (store.ChangedBytes(store.CheckpointTransactionsMax) / disk.Writes.BytesPerSecond));
    }

    private double ValidatorsPaused(Demand demand) => demand.Paused.Where((_, c) => _layout.Validators[c] > 0).Max();

    /// <summary>How much longer CPU work takes in a process that is stopped for a share of the time.</summary>
    private static double Stretch(double paused) => paused / Math.Max(1e-9, 1 - paused);

    private static string Collecting(double paused) =>
        paused < 0.005 ? "" : $", stopped {Figures.Number(Math.Round(100 * paused))} % of the time by garbage collection";
}
