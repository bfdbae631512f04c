using System.Globalization;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>A scenario key that a plan may change.</summary>
/// <param name="Path">The key, in the syntax of <c>--set</c>.</param>
/// <param name="Text">Its value in a design as a scenario states it; <see cref="Unused"/> if it has no effect there, or a host
/// has no value of its own.</param>
/// <param name="Copy">Gives the second design the value of the first.</param>
internal sealed record DesignKey(string Path, Func<Design, string> Text, Func<Design, Design, Design> Copy)
{
    public const string Unused = "unused";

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
        Of("crypto.verify", e => e.Crypto.Verify, (e, v) => e with { Crypto = e.Crypto with { Verify = v } }, Place),
        Of("costs.diskSyncLatency", e => e.Costs.DiskSyncLatency, (e, v) => e with { Costs = e.Costs with { DiskSyncLatency = v } }),
        Of("costs.diskBandwidth", e => e.Costs.DiskBandwidth, (e, v) => e with { Costs = e.Costs with { DiskBandwidth = v } }, Disk),
        Of("workload.client.failover", e => e.Workload.FailsOver, (e, v) => e with { Workload = e.Workload with { FailsOver = v } }, Lower),
    ];

    /// <summary>The keys of a design and of all that are made from it, in the order of the scenario format.</summary>
    public static IReadOnlyList<DesignKey> AllOf(Design design) =>
    [
        .. Enumerable.Range(0, design.Hosts.Count).SelectMany(OfHost), .. Enumerable.Range(0, design.Counts.Count).SelectMany(OfEntry),
        .. OfAll,
    ];

    /// <summary>A NIC as a scenario states it.</summary>
    public static string Network(Bandwidth bandwidth) => bandwidth.IsUnlimited ? "unlimited" : Scaled(bandwidth.BitsPerSecond, "bps");

    /// <summary>A disk as a scenario states it.</summary>
    public static string Disk(Bandwidth bandwidth) => bandwidth.IsUnlimited ? "unlimited" : Scaled(bandwidth.BytesPerSecond, "B/s");

    private static IEnumerable<DesignKey> OfHost(int index)
    {
        DesignKey Key(string name, Func<Host, string> text, Func<Host, Host, Host> copy) => new(
            $"deployment.hosts[{index}].{name}", d => text(d.Hosts[index]),
            (from, to) => to.WithHosts((h, i) => i == index ? copy(from.Hosts[index], h) : h));
        yield return Key("cores", h => Plain(h.Cores), (from, to) => to with { Cores = from.Cores });
        yield return Key("memory", h => Plain(h.Memory), (from, to) => to with { Memory = from.Memory });
        yield return Key("nic", h => h.Nic is { } nic ? Network(nic) : Unused, (from, to) => to with { Nic = from.Nic });
        yield return Key("disk.bandwidth", h => h.Disk?.Bandwidth is { } speed ? Disk(speed) : Unused,
            (from, to) => to with { Disk = from.Disk });
        yield return Key("disk.syncLatency", h => h.Disk?.SyncLatency is { } sync ? Plain(sync) : Unused,
            (from, to) => to with { Disk = from.Disk });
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
        yield return Key("follow", c => Lower(c.Follow), (from, to) => to with { Follow = from.Follow });
        yield return new($"{path}.storage.cache", d => d.Experiment.Storage.IsOnDisk ? Plain(d.Entry(index).StateCache) : Unused,
            (from, to) => !to.Experiment.Storage.IsOnDisk ? to
                : from.Experiment.Storage.IsOnDisk ? to.WithEntry(index, c => c with { StateCache = from.Entry(index).StateCache })
                : CopyState(from, to));
        yield return Key("storage.writeBuffer", c => Plain(c.WriteBuffer), (from, to) => to with { WriteBuffer = from.WriteBuffer });
    }

    private static Design CopyState(Design from, Design to) =>
        to.WithState(from.Experiment.Storage.State, from.Experiment.Storage.CheckpointInterval);

    private static DesignKey Of<T>(string path, Func<ExperimentDefinition, T> get, Func<ExperimentDefinition, T, ExperimentDefinition> set,
        Func<T, string>? text = null) =>
        new(path, d => (text ?? Plain)(get(d.Experiment)), (from, to) => to.With(e => set(e, get(from.Experiment))));

    private static string Plain<T>(T value) => string.Create(CultureInfo.InvariantCulture, $"{value}");

    private static string Lower<T>(T value) => Plain(value).ToLowerInvariant();

    private static string Auto<T>(T? value)
        where T : struct => value is { } stated ? Plain(stated) : "auto";

    private static string Scaled(double value, string unit)
    {
        (double scaled, string prefix) = value >= 1e9 ? (value / 1e9, "G") : value >= 1e6 ? (value / 1e6, "M") : value >= 1e3
            ? (value / 1e3, "K") : (value, "");
        return ((decimal)scaled).ToString(CultureInfo.InvariantCulture) + prefix + unit;
    }

    private static string Place(VerifyAt verify) => verify switch
    {
        VerifyAt.EveryValidator => "every-validator",
        VerifyAt.EveryContainer => "every-container",
        _ => "ingress",
    };
}
