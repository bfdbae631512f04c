using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <content>Work that this project's node does on a single thread, however many cores it has.</content>
internal sealed partial class ResourceList
{
    /// <summary>A saturated loop never sleeps, so it pays for no wake-up.</summary>
    private ResourceModel EventLoop(string resource, Func<Demand, IEnumerable<LoopTime>> loops)
    {
        double Use(LoopTime loop) => (loop.Busy / _running) + loop.Paused;
        LoopTime Busiest(Demand demand) => loops(demand).MaxBy(Use);
        return new ResourceModel
        {
            Resource = resource,
            Law = "event loop",
            Keys = ["machine.coreSpeed", "batching.maxDelay", "batching.maxTransactions", "consensus.appendDelay",
                "consensus.dissemination"],
            Use = d => Use(Busiest(d)),
            Where = d => Busiest(d).Where,
            Formula = d => $"1 thread / {Figures.Time(Busiest(d).Busy / d.Tps)} per transaction{Collecting(Busiest(d).Paused)}",
        };
    }

    /// <summary>A saturated loop serves its connections in turn. So one that carries the committed stream gets no more of it than one that
    /// carries bodies, and business and slim nodes fall behind. Returns the part of the stream that still passes.</summary>
    /// <param name="origin">The index of the admitting node whose loop it is; null for a validator that only receives bodies.</param>
    private double StreamedUnderOverload(int? origin)
    {
        if (origin is { } index)
            return _layout.Origins[index].Share;
        return _experiment.Consensus.Dissemination == DisseminationMode.Leader ? 1 : LargestShare;
    }

    /// <summary>The loops that commits wait for.</summary>
    /// <param name="demand">The demand.</param>
    /// <param name="streamed">The part of the committed stream that a loop handles; see <see cref="StreamedUnderOverload"/>.</param>
    private IEnumerable<LoopTime> Loops(Demand demand, Func<int?, double> streamed)
    {
        double Busy(Party party, int? origin) =>
            (demand.Loops[party.Loop] - ((1 - streamed(origin)) * demand.FollowLoops[party.Loop])) / 1e9;
        double Shared(int c, int? origin) => Busy(Layout.All(c), origin) / _containers[c].Nodes.Count;
        double NotLeading(int c, int? origin) =>
            Shared(c, origin) + (Busy(_layout.Others(c), origin) / (_containers[c].Nodes.Count - (c == _layout.Leader ? 1 : 0)));

        yield return new LoopTime("the leader", Shared(_layout.Leader, null) + Busy(_layout.Leading, null), demand.Paused[_layout.Leader]);
        for (int c = 0; c < _containers.Count; c++)
        {
            if (_layout.Validators[c] > 0 && _layout.Others(c) != _layout.Leading)
                yield return new LoopTime(_containers[c].Id, NotLeading(c, null), demand.Paused[c]);
        }
        for (int i = 0; i < _layout.Origins.Length; i++)
        {
            Party origin = _layout.Origin(i);
            if (origin != _layout.Leading)
                yield return new LoopTime(_layout.Origins[i].Node.ToString(), NotLeading(origin.Container, i) + Busy(origin, i),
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
        DiskModel disk = _layout.DiskUsedBy(container);
        (double cpuNs, double seconds) = store.Whole is not { } whole || !store.WritesWhole(store.CheckpointTransactionsMax) ? (0, 0)
            : (whole.CpuNs(_experiment.Costs.Node), (whole.Syncs * disk.SyncLatency.Seconds) + (whole.Bytes / disk.Writes.BytesPerSecond));
        if (store is { Whole: null } or { Records: not null })
        {
            cpuNs += store.CheckpointNs(_experiment.Costs.Node, store.CheckpointTransactionsMax);
            seconds += disk.SyncLatency.Seconds + (store.ChangedBytes(store.CheckpointTransactionsMax) / disk.Writes.BytesPerSecond);
        }
        return (cpuNs / 1e9, _experiment.Storage.Sync == SyncMode.None ? 0 : seconds);
    }

    private double ValidatorsPaused(Demand demand) => demand.Paused.Where((_, c) => _layout.Validators[c] > 0).Max();

    /// <summary>How much longer CPU work takes in a process that is stopped for a share of the time.</summary>
    private static double Stretch(double paused) => paused / Math.Max(1e-9, 1 - paused);

    private static string Collecting(double paused) =>
        paused < 0.005 ? "" : $", stopped {Figures.Number(Math.Round(100 * paused))} % of the time by garbage collection";

    /// <summary>The shares of the time in which a loop works, and in which its process is stopped.</summary>
    private readonly record struct LoopTime(string Where, double Busy, double Paused);
}
