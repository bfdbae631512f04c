using Aurigraph.Capacity.Hardware;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Units;
using static Aurigraph.Scenarios.Machines.ListUnits;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Reads the rows of a list of machines.</summary>
internal sealed class MachineRows(Sheet sheet, ListChoices choices)
{
    private const int ThreadsMax = 1_024;

    /// <summary>Guess: a NIC sustains what those of the example list do, 390 Mbit/s for each thread.</summary>
    private const double NicPerThread = 48.75e6;

    private readonly int _name = sheet.Require("name", sheet.FindWhole(
        "api name", "instance type", "name", "machine type", "type", "machine", "instance", "model", "server", "plan", "product"));
    private readonly int _threads =
        sheet.Require("vCPUs", sheet.Find(Counts, "vcpus", "vcpu", "threads", "cores", "cpu cores", "cpus", "cpu"));
    private readonly int _cores = sheet.Find(Counts, "cores", "physical cores", "cpu cores");
    private readonly int _memory = sheet.Require("memory (GiB)", sheet.Find(Bytes, "memory", "instance memory", "ram"));
    private readonly int _price = sheet.Require("price (EUR/month)",
        sheet.FindPrice("on demand", "linux on demand cost", "on demand cost", "on demand price", "price", "cost"));
    private readonly int _nic = sheet.Find(Speeds, "nic baseline", "network baseline", "baseline bandwidth", "nic", "network performance",
        "network", "network bandwidth", "uplink", "bandwidth");
    private readonly int _disks = sheet.Find(Counts, "local disks", "disk count");
    private readonly int _diskSize =
        sheet.Find(Bytes, "local disk", "instance storage", "local storage", "disk size", "disk", "disks", "storage", "nvme", "ssd");
    private readonly int _erased = sheet.FindWhole("erased by stop");
    private readonly int _reads = sheet.Find(Counts, "local read iops total", "instance store read iops", "read iops", "disk iops", "iops");
    private readonly int _writes = sheet.Find(Counts, "local write iops total", "instance store write iops", "write iops");
    private readonly int _diskBandwidth = sheet.Find(Speeds, "disk bandwidth", "disk throughput");
    private readonly int _sync = sheet.Find(Times, "sync", "sync latency", "disk sync");
    private readonly int _volumeBandwidth = sheet.Find(Speeds, "block baseline", "ebs optimized baseline bandwidth");
    private readonly int _volumeIops = sheet.Find(Counts, "block baseline iops", "ebs optimized baseline iops 16 k");

    /// <summary>Whether the list says how many cores its threads share.</summary>
    public bool HasCores => _cores >= 0;

    /// <summary>Reads a machine; null if it has no price, or has its cores only for bursts.</summary>
    /// <exception cref="TableException">A cell is bad.</exception>
    public MachineType? Read(Row row)
    {
        if (Says(row[_price], "unavailable") || Says(row[_threads], "burst") || sheet.Monthly(row, _price) is not (> 0 and double price))
            return null;
        if (row[_name].Text.Length is 0 or > 100)
            throw sheet.Bad(row, _name, "is no name; give each machine one of at most 100 characters");
        if (Total(row, _threads, Counts) is not (>= 1 and double threads) || !double.IsInteger(threads))
            throw sheet.Bad(row, _threads, "is no number of threads; write a whole number from 1 up");
        double memory = Total(row, _memory, Bytes) ?? throw sheet.Bad(row, _memory, "has no size; write one above 0");
        bool hasSiblings = threads > (Total(row, _cores, Counts) ?? 1);
        int used = (int)Math.Min(ThreadsMax, hasSiblings ? threads - (threads % 2) : threads);
        var type = new MachineType(PrintableText.Of(row[_name].Text), used, memory, Nic(row, used), price) { HasSiblings = hasSiblings };
        DiskOffer? local = Local(row, type.Name);
        string disks = local is null ? "no local disk" : $"{local.Count} x {MachineFigures.Size(local.Bytes / local.Count)}";
        return type with
        {
            Figures = MachineFigures.Of(type, Total(row, _cores, Counts), disks, sheet.Currency!),
            Local = local,
            VolumeBandwidth = Stated(row, _volumeBandwidth, Speeds) ?? type.VolumeBandwidth,
            VolumeIops = Stated(row, _volumeIops, Counts) ?? type.VolumeIops,
        };
    }

    private static bool Says(Cell cell, string word) => cell.Text.Contains(word, StringComparison.OrdinalIgnoreCase);

    private double? Total(Row row, int column, ListUnits units) => Sheet.CountIn(row[column]) * sheet.Positive(row, column, units);

    /// <summary>Guess: a quarter of a burst is sustained.</summary>
    private Rated? Stated(Row row, int column, ListUnits units) => sheet.Positive(row, column, units) switch
    {
        null => null,
        { } burst when Says(row[column], "up to") && units != Times => new Rated(burst / 4, burst / 16, burst, IsGuess: true),
        { } stated => Rated.Exact(stated),
    };

    /// <summary>"Up to" is a burst, and words such as "Moderate" are no figure. A node uses one of several cards.</summary>
    private Rated Nic(Row row, int threads)
    {
        var guess = Rated.Guess(NicPerThread * threads);
        if (!row[_nic].Text.Any(char.IsAsciiDigit) || Stated(row, _nic, Speeds) is not { } stated)
            return guess.AtMost(Rated.Guess(125e6));
        return Says(row[_nic], "up to") ? guess.AtMost(Rated.Exact(stated.High)) : stated;
    }

    /// <summary>Without a bandwidth, the guess is its random writes of 4 KiB, or else that of SATA.</summary>
    private DiskOffer? Local(Row row, string machine)
    {
        if (!row[_diskSize].Text.Any(char.IsAsciiDigit) || row[_diskSize].Text == "0"
            || sheet.Positive(row, _diskSize, Bytes) is not { } each)
            return null;
        if (Says(row[_diskSize], "+") || Says(row[_diskSize], "raid"))
            throw sheet.Bad(row, _diskSize, "is not one kind of disk; write the usable size of the one that holds the ledger");
        // A size before its parts in brackets is their sum.
        int count = Says(row[_diskSize], "(") ? Sheet.CountIn(row[_diskSize])
            : (int)Math.Min(99, sheet.Figure(row, _disks, Counts) ?? Sheet.CountIn(row[_diskSize]));
        bool spins = Says(row[_diskSize], "hdd");
        var guessed = Rated.Guess(sheet.Positive(row, _writes, Counts) * 4_096 ?? count * (spins ? 120e6 : 400e6));
        var speed = DiskSpeed.Of(Stated(row, _diskBandwidth, Speeds) ?? guessed, Stated(row, _reads, Counts), null,
            Stated(row, _sync, Times) ?? (spins ? VolumeRows.SpinningSync : null));
        bool isErased = Says(row[_erased], "yes");
        return count == 0 || (isErased && !choices.Allowed.Contains(MachineTrait.ErasedDisks)) ? null
            : new DiskOffer($"the disk of {machine}", count, count * each, speed, Price: 0) { IsSpinning = spins, IsErasedByStop = isErased };
    }
}
