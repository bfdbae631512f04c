using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>The hardware that can be bought, with prices in euros per month. The defaults are guesses: rounded figures in the range of
/// 2025 list prices of European dedicated servers and clouds.</summary>
public sealed record PriceTable
{
    /// <summary>The guessed prices.</summary>
    public static PriceTable Reference { get; } = new();

    /// <summary>Where the prices come from, for readers.</summary>
    public string Source { get; init; } = "guessed prices";

    /// <summary>Most cores of one machine. Guess.</summary>
    public int CoresMax { get; init; } = 128;

    /// <summary>One core or hardware thread. Guess.</summary>
    public double Core { get; init; } = 8;

    /// <summary>A gigabyte of memory. Guess.</summary>
    public double Gigabyte { get; init; } = 2.5;

    /// <summary>NICs by rising bandwidth: 1, 10, 25 and 100 Gbps, per container or host. Guess.</summary>
    public IReadOnlyList<(Bandwidth Bandwidth, double Price)> Nics { get; init; } =
    [
        (Bandwidth.FromBitsPerSecond(1e9), 0), (Bandwidth.FromBitsPerSecond(10e9), 20), (Bandwidth.FromBitsPerSecond(25e9), 60),
        (Bandwidth.FromBitsPerSecond(100e9), 250),
    ];

    /// <summary>Disks by rising bandwidth, with the latency of one durable write: SATA flash, NVMe flash, two and four NVMe disks in
    /// parallel. Guess.</summary>
    public IReadOnlyList<(Bandwidth Bandwidth, Duration Sync, double Price)> Disks { get; init; } =
    [
        (new Bandwidth(500e6), Duration.FromMicroseconds(200), 10), (new Bandwidth(2e9), Duration.FromMicroseconds(100), 35),
        (new Bandwidth(4e9), Duration.FromMicroseconds(100), 70), (new Bandwidth(8e9), Duration.FromMicroseconds(100), 140),
    ];

    /// <summary>The price of all machines of an experiment: its hosts, and containers without a host.</summary>
    public double Of(ExperimentDefinition experiment)
    {
        (double price, double nic, double disk) = (0, NicPrice(experiment.Network.Nic), DiskPrice(experiment.Costs.DiskBandwidth));
        foreach (Container container in experiment.Deployment.Containers.Where(c => c.Host is null))
            price += Machine(container.Cores, container.Memory, nic, disk);
        foreach (Host host in experiment.Deployment.Hosts)
            price += Machine(host.Cores, host.Memory, NicPrice(host.Nic ?? experiment.Network.Nic),
                DiskPrice(host.Disk?.Bandwidth ?? experiment.Costs.DiskBandwidth));
        return price;
    }

    private double Machine(double cores, ByteCount memory, double nicPrice, double diskPrice) =>
        (cores * Core) + (memory.Bytes / 1e9 * Gigabyte) + nicPrice + diskPrice;

    /// <summary>The price of the smallest class that is sufficient. Beyond the largest class, as many of it as needed. Unlimited bandwidth
    /// costs nothing.</summary>
    private double NicPrice(Bandwidth nic) => nic.IsUnlimited ? 0 : Class(Nics.Select(n => (n.Bandwidth, n.Price)), nic);

    private double DiskPrice(Bandwidth disk) => disk.IsUnlimited ? 0 : Class(Disks.Select(d => (d.Bandwidth, d.Price)), disk);

    private static double Class(IEnumerable<(Bandwidth Bandwidth, double Price)> classes, Bandwidth wanted)
    {
        (Bandwidth Bandwidth, double Price) last = default;
        foreach ((Bandwidth Bandwidth, double Price) one in classes)
        {
            last = one;
            if (one.Bandwidth.BytesPerSecond >= wanted.BytesPerSecond)
                return one.Price;
        }
        return last.Price * Math.Ceiling(wanted.BytesPerSecond / last.Bandwidth.BytesPerSecond);
    }
}
