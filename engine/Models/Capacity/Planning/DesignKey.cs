using Aurigraph.Experiment;
using Aurigraph.Units;
using static Aurigraph.Capacity.Hardware.KeyText;

namespace Aurigraph.Capacity.Planning;

/// <summary>A scenario key that a plan may change.</summary>
/// <param name="Path">The key, in the syntax of <c>--set</c>.</param>
/// <param name="Text">Its value in a design as a scenario states it; <see cref="Unused"/> if it has no effect there, or a host
/// has no value of its own.</param>
/// <param name="Copy">Gives the second design the value of the first.</param>
internal sealed record DesignKey(string Path, Func<Design, string> Text, Func<Design, Design, Design> Copy)
{
    public const string Unused = "unused";

    /// <summary>What a host or a volume can state of the speed of its disk.</summary>
    private static readonly (string Name, Func<HostDisk?, string> Text)[] DiskFigures =
    [
        Figure("bandwidth", disk => disk.Bandwidth, Disk), Figure("syncLatency", disk => disk.SyncLatency, Plain),
        Figure("readIops", disk => disk.ReadIops, PerSecond), Figure("readLatency", disk => disk.ReadLatency, Plain),
        Figure("queueDepth", disk => disk.QueueDepth, Depth),
    ];

    private static readonly DesignKey[] OfAll =
    [
        Of("network.nic", e => e.Network.Nic, (e, v) => e with { Network = e.Network with { Nic = v } }, Network),
        Of("network.window", e => e.Network.Window, (e, v) => e with { Network = e.Network with { Window = v } }),
        Of("consensus.maxUncommittedBytes", e => e.Consensus.MaxUncommittedBytes,
            (e, v) => e with { Consensus = e.Consensus with { MaxUncommittedBytes = v } }),
        Of("consensus.appendDelay", e => e.Consensus.AppendDelay, (e, v) => e with { Consensus = e.Consensus with { AppendDelay = v } }),
        Of("consensus.dissemination", e => e.Consensus.Dissemination,
            (e, v) => e with { Consensus = e.Consensus with { Dissemination = v } }, Lower),
        Of("batching.maxTransactions", e => e.Batching.MaxTransactions,
            (e, v) => e with { Batching = e.Batching with { MaxTransactions = v } }),
        Of("batching.maxDelay", e => e.Batching.MaxDelay, (e, v) => e with { Batching = e.Batching with { MaxDelay = v } }),
        Of("batching.window", e => e.Batching.Window, (e, v) => e with { Batching = e.Batching with { Window = v } }, Auto),
        Of("mempool.maxTransactions", e => e.Mempool.MaxTransactions,
            (e, v) => e with { Mempool = e.Mempool with { MaxTransactions = v } }),
        Of("mempool.maxBytes", e => e.Mempool.MaxBytes, (e, v) => e with { Mempool = e.Mempool with { MaxBytes = v } }),
        Of("mempool.maxInFlight", e => e.Mempool.MaxInFlight, (e, v) => e with { Mempool = e.Mempool with { MaxInFlight = v } }),
        new("storage.state", d => Lower(d.Experiment.Storage.State), CopyState),
        new("storage.checkpointInterval", d => Auto(d.Experiment.Storage.CheckpointInterval),
            (from, to) => to.WithState(StateMode.Memory, from.Experiment.Storage.CheckpointInterval)),
        Of("storage.mergeThreads", e => e.Storage.MergeThreads, (e, v) => e with { Storage = e.Storage with { MergeThreads = v } }, Auto),
        Of("crypto.verify", e => e.Crypto.Verify, (e, v) => e with { Crypto = e.Crypto with { Verify = v } }, Place),
        OfDisk("SyncLatency", disk => Plain(disk.SyncLatency)),
        OfDisk("Bandwidth", disk => Disk(disk.Writes)),
        OfDisk("ReadBandwidth", disk => Disk(disk.Reads)),
        OfDisk("ReadIops", disk => PerSecond(disk.ReadIops)),
        OfDisk("ReadLatency", disk => Plain(disk.ReadLatency)),
        OfDisk("QueueDepth", disk => Depth(disk.QueueDepth)),
        Of("observers.maxDelay", e => e.Observers.MaxDelay, (e, v) => e with { Observers = e.Observers with { MaxDelay = v } }),
        Of("network.default.bandwidth", e => e.Network.Default, (e, v) => e with { Network = e.Network with { Default = v } },
            link => Network(link.Bandwidth)),
        Of("node.applyParallelism", e => e.ApplyParallelism, (e, v) => e with { ApplyParallelism = v }),
        Of("workload.client.failover", e => e.Workload.FailsOver, (e, v) => e with { Workload = e.Workload with { FailsOver = v } }, Lower),
    ];

    /// <summary>The keys of a design and of all that are made from it, in the order of the scenario format.</summary>
    public static IReadOnlyList<DesignKey> AllOf(Design design) =>
    [
        .. Enumerable.Range(0, design.Hosts.Count).SelectMany(OfHost), .. Enumerable.Range(0, design.Counts.Count).SelectMany(OfEntry),
        .. OfGateway(design), .. OfAll,
    ];

    /// <summary>The values of all keys that a change can set: the keys of <see cref="AllOf"/>, the regions and the volumes.</summary>
    public static IEnumerable<(string Path, string Text)> Values(Design design)
    {
        // A cost table that states no bandwidth for reads uses the one for writes, so a change need not state it either.
        string? implied = design.Experiment.Costs.DiskReadBandwidth is null ? "costs.diskReadBandwidth" : null;
        foreach (DesignKey key in AllOf(design))
            yield return (key.Path, key.Path == implied ? Unused : key.Text(design));
        foreach ((int index, Host host) in design.Hosts.Index())
            yield return ($"deployment.hosts[{index}].region", host.Region ?? Unused);
        foreach ((int index, Container entry) in design.Entries.Index())
        {
            yield return ($"deployment.containers[{index}].region", entry.Region ?? Unused);
            yield return ($"deployment.containers[{index}].volume.size", entry.Volume?.Size?.ToString() ?? Unused);
            foreach ((string name, Func<HostDisk?, string> text) in DiskFigures)
                yield return ($"deployment.containers[{index}].volume.{name}", text(entry.Volume));
        }
    }

    /// <summary>What a key is a part of. The figures of a disk's speed are one item, which is bought or kept whole.</summary>
    public static string ItemOf(string path)
    {
        int disk = path.IndexOf(".disk", StringComparison.Ordinal);
        return disk < 0 || path.EndsWith(".size", StringComparison.Ordinal) ? path : $"{path[..disk]}.disk";
    }

    private static (string, Func<HostDisk?, string>) Figure<T>(string name, Func<HostDisk, T?> figure, Func<T, string> text)
        where T : struct => (name, disk => disk is not null && figure(disk) is { } own ? text(own) : Unused);

    private static DesignKey OfDisk(string figure, Func<DiskModel, string> text) =>
        Of($"costs.disk{figure}", e => e.Costs, (e, v) => e with { Costs = v }, costs => text(DiskModel.Of(costs)));

    private static IEnumerable<DesignKey> OfGateway(Design design) => design.Experiment.Deployment.Infrastructure.Index()
        .Where(service => service.Item.Name == ClientTraffic.GatewayName)
        .Select(service => Of($"deployment.infrastructure[{service.Index}].cores", e => e.Deployment.Infrastructure,
            (e, v) => e with { Deployment = e.Deployment with { Infrastructure = v } }, all => Plain(all[service.Index].Cores)));

    private static IEnumerable<DesignKey> OfHost(int index)
    {
        DesignKey Key(string name, Func<Host, string> text, Func<Host, Host, Host> copy) => new(
            $"deployment.hosts[{index}].{name}", d => text(d.Hosts[index]),
            (from, to) => to.WithHosts((h, i) => i == index ? copy(from.Hosts[index], h) : h));
        yield return Key("cores", h => Plain(h.Cores), (from, to) => to with { Cores = from.Cores });
        yield return Key("memory", h => Plain(h.Memory), (from, to) => to with { Memory = from.Memory });
        yield return Key("nic", h => h.Nic is { } nic ? Network(nic) : Unused, (from, to) => to with { Nic = from.Nic });
        foreach ((string name, Func<HostDisk?, string> text) in DiskFigures)
            yield return Key($"disk.{name}", h => text(h.Disk), (from, to) => (to with { Disk = from.Disk }).WithDiskSize(to.Disk?.Size));
        yield return Key("disk.size", h => h.Disk?.Size?.ToString() ?? Unused, (from, to) => to.WithDiskSize(from.Disk?.Size));
    }

    private static IEnumerable<DesignKey> OfEntry(int index)
    {
        string path = $"deployment.containers[{index}]";
        DesignKey Key(string name, Func<Container, string> text, Func<Container, Container, Container> copy) => new(
            $"{path}.{name}", d => text(d.Entry(index)), (from, to) => to.WithEntry(index, c => copy(from.Entry(index), c)));
        yield return new($"{path}.count", d => Plain(d.Counts[index]),
            (from, to) => to.Shaped(i => (i == index ? from.Counts[i] : to.Counts[i], to.Entry(i).Nodes.Count)));
        yield return new($"{path}.nodes", d => Plain(d.Entry(index).Nodes.Count),
            (from, to) => to.Shaped(i => (to.Counts[i], (i == index ? from : to).Entry(i).Nodes.Count)));
        yield return Key("cores", c => Plain(c.Cores), (from, to) => to with { Cores = from.Cores });
        yield return Key("memory", c => Plain(c.Memory), (from, to) => to with { Memory = from.Memory });
        yield return Key("disk.size", c => c.DiskSize?.ToString() ?? Unused, (from, to) => to with { DiskSize = from.DiskSize });
        yield return Key("follow", c => Lower(c.Follow), (from, to) => to with { Follow = from.Follow });
        yield return new($"{path}.storage.cache", d => CacheOf(d, index) is { } cache ? Plain(cache) : Unused,
            (from, to) => CacheOf(to, index) is null ? to
                : CacheOf(from, index) is { } cache ? to.WithEntry(index, c => c.WithCache(to.Experiment.Storage, cache))
                : CopyState(from, to));
        yield return Key("storage.writeBuffer", c => Plain(c.WriteBuffer), (from, to) => to with { WriteBuffer = from.WriteBuffer });
    }

    /// <summary>The cache of an entry; null if its containers have none.</summary>
    private static ByteCount? CacheOf(Design design, int index) =>
        design.Experiment.Storage.IsOnDisk || design.Entry(index).RecordCache > ByteCount.Zero
            ? design.Entry(index).CacheIn(design.Experiment.Storage) : null;

    private static Design CopyState(Design from, Design to) =>
        to.WithState(from.Experiment.Storage.State, from.Experiment.Storage.CheckpointInterval);

    private static DesignKey Of<T>(string path, Func<ExperimentDefinition, T> get, Func<ExperimentDefinition, T, ExperimentDefinition> set,
        Func<T, string>? text = null) =>
        new(path, d => (text ?? Plain)(get(d.Experiment)), (from, to) => to.With(e => set(e, get(from.Experiment))));

    private static string Auto<T>(T? value)
        where T : struct => value is { } stated ? Plain(stated) : "auto";

    private static string Place(VerifyAt verify) => verify switch
    {
        VerifyAt.EveryValidator => "every-validator",
        VerifyAt.EveryContainer => "every-container",
        _ => "ingress",
    };
}
