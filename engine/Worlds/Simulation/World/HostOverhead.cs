using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Disk;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.World;

/// <summary>The work that a host does for its disks outside all containers: in threads of the kernel, or in a hypervisor that emulates a
/// disk on the same cores. No quota counts it, but containers lose that time once the cores are full.
/// <para>Model. It competes for the cores as a container does, shortly after the reads and writes. The disk does not wait for
/// it.</para></summary>
internal sealed class HostOverhead : IKernelEvent
{
    private const long Tick = 0;
    private const long Done = 1;

    private static readonly Duration Period = Duration.FromMilliseconds(5);

    private readonly Kernel _kernel;
    private readonly List<VirtualDisk> _disks;
    private readonly CorePool _cores;
    private readonly WorkMeter _meter;
    private (long Reads, long WrittenBytes) _paid;
    private bool _isWorking;

    private HostOverhead(Kernel kernel, HostCores host, VirtualDisk disk, CostTable costs)
    {
        (_kernel, _disks, _meter) = (kernel, [disk], new WorkMeter(costs.Node));
        _cores = new CorePool(kernel, new CorePoolSettings { Cores = host.Threads, Quantum = costs.Quantum, ProcessOfNode = [0] }, host);
        kernel.PostAfter(Period, this, Tick);
    }

    /// <summary>Starts to follow an unused disk. Returns null if the costs state no such work.</summary>
    public static HostOverhead? Start(Kernel kernel, HostCores host, VirtualDisk disk, CostTable costs) =>
        costs.Node.Of(NodeCost.HostPerRead) > 0 || costs.Node.Of(NodeCost.HostPerWrittenByte) > 0 ? new(kernel, host, disk, costs) : null;

    /// <summary>Also follows an unused volume.</summary>
    public void Follow(VirtualDisk volume) => _disks.Add(volume);

    /// <summary>The work so far.</summary>
    public WorkCounts Read() => _meter.Read(_cores.BusyTime());

    /// <summary>A period has passed, or work is done.</summary>
    public void Fire(long argument)
    {
        if (argument == Done)
        {
            _isWorking = false;
            return;
        }
        _kernel.PostAfter(Period, this, Tick);
        if (!_isWorking)
            CatchUp();
    }

    private void CatchUp()
    {
        (long Reads, long WrittenBytes) now = default;
        foreach (VirtualDisk disk in _disks)
        {
            DiskUsage usage = disk.Snapshot();
            now = (now.Reads + usage.RandomReads, now.WrittenBytes + usage.BytesWritten.Bytes);
        }
        Duration cost = WorkMeter.Time(_meter.Cost(NodeCost.HostPerRead, now.Reads - _paid.Reads)
            + _meter.Cost(NodeCost.HostPerWrittenByte, now.WrittenBytes - _paid.WrittenBytes));
        (_paid, _isWorking) = (now, cost > Duration.Zero);
        if (_isWorking)
            _cores.SubmitJob(0, cost, parallelism: (int)Math.Ceiling(cost.Seconds / Period.Seconds), this, Done);
    }
}
