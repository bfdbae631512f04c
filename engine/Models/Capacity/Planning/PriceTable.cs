using Aurigraph.Capacity.Hardware;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Planning;

/// <summary>The hardware that can be bought, with prices in euros per month. The defaults are guesses: rounded figures in the range of
/// 2025 list prices of European dedicated servers and clouds.</summary>
public sealed record PriceTable
{
    /// <summary>The guessed prices.</summary>
    public static PriceTable Reference { get; } = new();

    /// <summary>Hardware that limits next to nothing, on which settings are found before machines are chosen from a list.</summary>
    internal static PriceTable Boundless { get; } =
        new() { CoresMax = 1_024, Nics = [(Bandwidth.FromBitsPerSecond(1e12), 0)], Disks = [(Flash(50e9, 5e6, 20e-6, 20e-6), 0)] };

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

    /// <summary>Disks by rising price: SATA flash, NVMe flash, two and four NVMe disks in parallel. Guess.</summary>
    public IReadOnlyList<(DiskSpeed Speed, double Price)> Disks { get; init; } =
    [
        (Flash(500e6, 90e3, 100e-6, 200e-6), 10), (Flash(2e9, 250e3, 80e-6, 100e-6), 35), (Flash(4e9, 500e3, 80e-6, 100e-6), 70),
        (Flash(8e9, 1e6, 80e-6, 100e-6), 140),
    ];

    /// <summary>A gigabyte of any disk; null if unknown. Guess.</summary>
    public double? Storage { get; init; } = 0.05;

    /// <summary>A gigabyte that is sent to another zone or region; null if unknown. Guess.</summary>
    public double? Traffic { get; init; } = 0.02;

    /// <summary>What was left out when the prices were read, one clause each.</summary>
    public IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>The price of all machines of an experiment: its hosts, and containers without a host. It leaves out the size of disks
    /// and traffic, which a bill has.</summary>
    public double Of(ExperimentDefinition experiment)
    {
        (double price, double disk) = (0, OfDisk(DiskModel.Of(experiment.Costs)));
        foreach (Container container in experiment.Deployment.Containers.Where(c => c.Host is null))
            price += OfMachine(container.Cores, container.Memory, experiment.Network.Nic) + disk;
        foreach (Host host in experiment.Deployment.Hosts)
        {
            price += OfMachine(host.Cores, host.Memory, host.Nic ?? experiment.Network.Nic)
                + OfDisk(DiskModel.Of(experiment.Costs, host.Disk));
        }
        return price;
    }

    internal double OfMachine(double cores, ByteCount memory, Bandwidth nic) =>
        (cores * Core) + (memory.Bytes / 1e9 * Gigabyte) + Class(Nics, nic);

    /// <summary>A disk that is no class has the price of its bandwidth, among the classes whose syncs are nearest to its own.</summary>
    internal double OfDisk(DiskModel disk)
    {
        foreach ((DiskSpeed speed, double price) in Disks)
        {
            if (speed.Model == disk)
                return price;
        }
        double syncMax = 2 * Math.Max(disk.SyncLatency.Seconds, Disks.Min(d => d.Speed.SyncSeconds.Value));
        return Class([.. Disks.Where(d => d.Speed.SyncSeconds.Value <= syncMax).Select(d => (d.Speed.Model.Writes, d.Price))], disk.Writes);
    }

    private static DiskSpeed Flash(double bandwidth, double reads, double readSeconds, double syncSeconds) =>
        new(Rated.Exact(bandwidth), Rated.Exact(reads), Rated.Exact(readSeconds), Rated.Exact(syncSeconds));

    /// <summary>The price of the first class that is sufficient. Beyond the largest class, as many of it as needed. Unlimited bandwidth
    /// costs nothing.</summary>
    private static double Class(IReadOnlyList<(Bandwidth Bandwidth, double Price)> classes, Bandwidth wanted)
    {
        if (wanted.IsUnlimited)
            return 0;
        foreach ((Bandwidth bandwidth, double price) in classes)
        {
            if (bandwidth.BytesPerSecond >= wanted.BytesPerSecond)
                return price;
        }
        (Bandwidth largest, double each) = classes.MaxBy(one => one.Bandwidth.BytesPerSecond);
        return each * Math.Ceiling(wanted.BytesPerSecond / largest.BytesPerSecond);
    }
}
