using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Ceilings;

/// <content>NICs, local lanes, links and disks.</content>
internal sealed partial class ResourceList
{
    private static readonly IReadOnlyList<string> NicKeys = ["network.nic", "workload.transactionSize", "network.compression"];

    private IEnumerable<ResourceModel> Traffic()
    {
        int hosts = _experiment.Deployment.Hosts.Count;
        int[] own = [.. Enumerable.Range(hosts, _layout.Machines - hosts)];
        int leader = _layout.Machine[_layout.Leader];
        int[] origins = [.. own.Intersect(_layout.Origins.Select(origin => _layout.Machine[origin.Container]))];
        int[] validators = [.. own.Intersect(_layout.Machine.Where((_, c) => _layout.Validators[c] > 0))];
        // The nearest validators feed at a low rate, and all of them when no link has room. Each rate takes an assignment, which is slow.
        Lazy<HashSet<int>> FeedingAt(double tps) => new(() => [.. _layout.FeedsAt(tps).Keys.Select(feed => _layout.Machine[feed.From])]);
        Lazy<HashSet<int>> atLowRate = FeedingAt(0), withoutRoom = FeedingAt(double.MaxValue);
        bool Feeds(int m) => atLowRate.Value.Contains(m) || (validators.Contains(m) && withoutRoom.Value.Contains(m));
        int[] feeders = [.. own.Where(m => m != leader && Feeds(m))];
        int[] others = [.. own.Except(validators)];
        bool through = _experiment.Consensus.Dissemination == DisseminationMode.Leader;
        if (leader >= hosts)
        {
            yield return Nic(Resources.LeaderEgress, "leader egress", [leader], d => d.Egress, ["consensus.dissemination", .. NicKeys]);
            yield return Nic(Resources.LeaderIngress, through ? "leader ingress" : "parallel dissemination, validators", [leader],
                d => d.Ingress, NicKeys);
        }
        if (origins.Length > 0 && (origins.Length > 1 || origins[0] != leader))
            yield return Nic(Resources.OriginEgress, "parallel dissemination, origins", origins, d => d.Egress,
                ["deployment.containers[].count", "consensus.dissemination", .. NicKeys]);
        if (validators.Length > 0)
            yield return Nic(Resources.ValidatorIngress, "parallel dissemination, validators", validators, d => d.Ingress,
                ["deployment.containers[].nodes", .. NicKeys]);
        if (feeders.Length > 0)
            yield return Nic(Resources.StreamEgress, "observer feed", feeders, d => d.Egress,
                ["deployment.containers[].follow", .. NicKeys]) with { BoundsCommits = false };
        if (others.Length > 0)
            yield return Nic(Resources.StreamIngress, "observer feed", others, d => d.Ingress,
                ["deployment.containers[].nodes", .. NicKeys]) with { BoundsCommits = false };
        for (int h = 0; h < hosts; h++)
        {
            yield return Nic(Resources.HostEgress, "NIC of a host", [h], d => d.Egress, ["deployment.hosts[].nic", .. NicKeys]);
            yield return Nic(Resources.HostIngress, "NIC of a host", [h], d => d.Ingress, ["deployment.hosts[].nic", .. NicKeys]);
        }
        yield return LocalLane();
        if (_experiment.Network.Links.Any(l => !l.Link.Bandwidth.IsUnlimited) || !_experiment.Network.Default.Bandwidth.IsUnlimited)
            yield return Links();
        int[] voting = _layout.ValidatorDisks;
        yield return Disk(Resources.DiskBandwidth, voting);
        if (voting.Length < _layout.Disks)
            yield return Disk(Resources.StreamDisk, [.. Enumerable.Range(0, _layout.Disks).Except(voting)])
                with { BoundsCommits = false };
    }

    private ResourceModel Nic(string resource, string law, int[] machines, Func<Demand, double[]> bytes, IReadOnlyList<string> keys) =>
        new()
    {
        Resource = resource,
        Law = law,
        Keys = keys,
        Use = d => machines.Max(m => bytes(d)[m] / _layout.NicOf(m).BytesPerSecond),
        Where = d => _layout.NameOf(Scarcest(machines, m => bytes(d)[m] / _layout.NicOf(m).BytesPerSecond)),
        Formula = d =>
        {
            int m = Scarcest(machines, x => bytes(d)[x] / _layout.NicOf(x).BytesPerSecond);
            return $"{Figures.Network(_layout.NicOf(m).BytesPerSecond)} / (8 x {Figures.Bytes(bytes(d)[m] / d.Tps)} per transaction)";
        },
    };

    private ResourceModel LocalLane()
    {
        int[] machines = [.. Enumerable.Range(0, _layout.Machines)];
        double bandwidth = _experiment.Network.Local.Bandwidth.BytesPerSecond;
        return new ResourceModel
        {
            Resource = Resources.LocalLane,
            Law = "within a container",
            Keys = ["network.local.bandwidth"],
            Use = d => machines.Max(m => d.Local[m]) / bandwidth,
            Where = d => _layout.NameOf(Scarcest(machines, m => d.Local[m])),
            Formula = d => $"{Figures.Network(bandwidth)} / (8 x {Figures.Bytes(machines.Max(m => d.Local[m]) / d.Tps)} per transaction)",
        };
    }

    private static ResourceModel Links() => new()
    {
        Resource = Resources.RegionLink,
        Law = "links of regions",
        Keys = ["network.links[].bandwidth", "deployment.containers[].region"],
        Use = d => d.Links.Count == 0 ? 0 : d.Links.Values.Max(l => l.Bytes / l.Capacity),
        Where = d => d.Links.MaxBy(l => l.Value.Bytes / l.Value.Capacity).Key is var (from, to) ? $"{from} to {to}" : "",
        Formula = d => d.Links.MaxBy(l => l.Value.Bytes / l.Value.Capacity).Value is var (bytes, capacity)
            ? $"{Figures.Network(capacity)} / (8 x {Figures.Bytes(bytes / d.Tps)} per transaction)" : "",
    };

    private ResourceModel Disk(string resource, int[] indexes)
    {
        DiskTime[] disks = [.. indexes.Select(index => new DiskTime(_layout, index))];
        string[] volumes = _containers.Any(c => c.Volume is not null) ? ["deployment.containers[].volume"] : [];
        return new ResourceModel
        {
            Resource = resource,
            Law = "disk with group commit",
            Keys = ["costs.diskBandwidth", "deployment.hosts[].disk", .. volumes, "storage.engine", "storage.writeAmplification"],
            Use = d => disks.Max(disk => disk.Busy(d)),
            Where = d => _layout.OwnerOf(disks.MaxBy(disk => disk.Busy(d))!.Index),
            Formula = d =>
            {
                DiskTime busiest = disks.MaxBy(x => x.Busy(d))!;
                int m = busiest.Index;
                DiskModel disk = _layout.DiskOf(m);
                double syncs = busiest.Syncing(d);
                string waits = syncs > 0 ? $" + {Figures.Time(syncs / d.Tps)} of syncs" : "";
                string blocks = d.BlockSeconds[m] > 0
                    ? $" + {Figures.Number(d.Blocks[m] / d.Tps)} blocks x {Figures.Time(d.BlockSeconds[m] / d.Blocks[m])}" : "";
                string merged = d.Reads[m] > 0
                    ? $" + {Figures.Bytes(d.Reads[m] / d.Tps)} read / {Figures.Bytes(disk.Reads.BytesPerSecond)}/s" : "";
                return $"1 s / ({Figures.Bytes((d.Durable[m] + d.Background[m]) / d.Tps)} written / "
                    + $"{Figures.Bytes(disk.Writes.BytesPerSecond)}/s{merged}{blocks}{waits}) per transaction";
            },
        };
    }
}
