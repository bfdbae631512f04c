using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <content>The thread that writes the log of a validator or the archive of a slim node.</content>
internal sealed partial class ResourceList
{
    private IEnumerable<ResourceModel> Writers()
    {
        if (_experiment.Costs.Node.Of(NodeCost.WritePerByte) <= 0)
            yield break;
        yield return Writer(Resources.LogWriter, c => c.Role == NodeRole.Validator);
        if (_containers.Any(IsArchive))
            yield return Writer(Resources.ArchiveWriter, IsArchive) with { BoundsCommits = false };

        static bool IsArchive(Container container) => container is { Role: NodeRole.Slim, Follow: StreamContent.Full };
    }

    /// <summary>It pays the CPU time of a group of writes and then waits for the disk, so the two times add up. The groups of a saturated
    /// writer are so large that syncs do not count.</summary>
    private ResourceModel Writer(string resource, Func<Container, bool> writes)
    {
        int[] containers = [.. Enumerable.Range(0, _containers.Count).Where(c => writes(_containers[c]))];
        double cpu = _experiment.Costs.Node.Of(NodeCost.WritePerByte) / 1e9;
        double Disk(int c) => _experiment.Storage.Sync == SyncMode.None ? 0 : 1 / _layout.DiskUsedBy(c).Writes.BytesPerSecond;
        double Bytes(Demand d, int c) => _layout.Validators[c] > 0 ? d.Logged[c] / _layout.Validators[c] : d.Tps * BytesPerTransaction;
        double Use(Demand d, int c) => Bytes(d, c) * (cpu + Disk(c) + (cpu * Stretch(d.Paused[c]))) / _running;
        int Slowest(Demand d) => Scarcest(containers, c => Use(d, c));
        return new ResourceModel
        {
            Resource = resource,
            Law = "log writer",
            Keys = ["machine.coreSpeed", "costs.diskBandwidth", "workload.transactionSize", "crypto.scheme"],
            Use = d => Use(d, Slowest(d)),
            Where = d => resource == Resources.LogWriter ? "every validator" : Alike(Slowest(d)),
            Formula = d =>
            {
                int c = Slowest(d);
                double bytes = Bytes(d, c) / d.Tps;
                return $"1 thread / ({Figures.Time(bytes * cpu)} of CPU time + {Figures.Time(bytes * Disk(c))} of disk time) for "
                    + $"{Figures.Bytes(bytes)} per transaction{Collecting(d.Paused[c])}";
            },
        };
    }
}
