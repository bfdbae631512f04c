using System.Diagnostics;
using System.Globalization;
using Aurigraph.Calibration.Clocks;
using Aurigraph.Calibration.Probes;
using Aurigraph.Testbed.Systems;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Machines;

/// <summary>Checks whether this machine can run simulations and live nodes. Takes about a second.</summary>
public static class MachineCheck
{
    private const int CoresMin = 2;
    private const double MemoryMin = 2e9;
    private const double DiskFreeMin = 2e9;
    private const double SyncMsMax = 10;
    private const double OversleepMsMax = 2;
    private const double LoopbackUsMax = 200;
    private const int FilesMin = 4_096;
    private const int Repeats = 20;

    /// <summary>Checks the machine.</summary>
    /// <param name="folder">Folder on the disk where results are written; it must exist.</param>
    public static IReadOnlyList<MachineFinding> Run(string folder) =>
        [Cores(), Memory(), Clock(), Files(), Loopback(), .. Disk(folder), Limits(SystemCalls.Current),
            .. NativeLibraryCheck.All.Select(library => library.Run())];

    /// <summary>Creates a control group as a live run does, and removes it.</summary>
    internal static MachineFinding Limits(SystemCalls system)
    {
        string? failure = null;
        try
        {
            system.FindControlGroups().Make($"aurigraph-{Environment.ProcessId}-doctor", 1, new ByteCount(100_000_000)).Remove();
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            failure = problem.Message.TrimEnd('.');
        }
        return new("limits", failure is null ? "cores and memory can be limited" : $"none: {failure}", failure is null,
            $"Live runs work, but containers may exceed their cores and memory. {system.LimitsAdvice}") { IsRequired = false };
    }

    private static MachineFinding Cores()
    {
        int cores = Environment.ProcessorCount;
        return new("cores", Counted.Of(cores, "core"), cores >= CoresMin,
            $"Live runs need {CoresMin}: their nodes compete for it. Simulations run, but slowly. Raise the CPU limit of the container.");
    }

    private static MachineFinding Memory()
    {
        double bytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        return new("memory", NumberFormat.Bytes(bytes), bytes >= MemoryMin,
            "Large scenarios and live runs need 2 GB. Raise the memory limit, or run smaller scenarios.");
    }

    private static MachineFinding Clock()
    {
        double[] over = new double[Repeats];
        for (int i = 0; i < Repeats; i++)
            over[i] = (RepeatedTiming.ElapsedTime(() => Thread.Sleep(1)) / 1e6) - 1;
        double late = Quantile.Median(over);
        return new("clock", string.Create(CultureInfo.InvariantCulture, $"wakes {late:0.00} ms late"),
            late <= OversleepMsMax && Stopwatch.IsHighResolution,
            "Nodes of live runs miss their heartbeats. Stop other programs, or set `consensus.heartbeat` to 100ms or more for live runs.");
    }

    private static MachineFinding Files()
    {
        long? files = SystemCalls.Current.ReadOpenFilesLimit();
        return new("open files", files is { } known ? $"{NumberFormat.Count(known)} allowed" : "not limited", files is null or >= FilesMin,
            $"Live nodes need more for their stores and connections. Run `ulimit -n {FilesMin}` before the program.");
    }

    private static MachineFinding Loopback()
    {
        try
        {
            using var exchange = new LoopbackExchange();
            double microseconds = exchange.Sample().ConstantNs * 2 / 1e3;
            return new("loopback", string.Create(CultureInfo.InvariantCulture, $"{microseconds:0.#} µs of CPU per message"),
                microseconds <= LoopbackUsMax, "Messages between live nodes are slow. Look for a firewall or a tracer on 127.0.0.1.");
        }
        catch (System.Net.Sockets.SocketException problem)
        {
            return new("loopback", problem.Message, false,
                "Live runs need TCP on 127.0.0.1. Bring the interface up: `ip link set lo up`.");
        }
    }

    private static IEnumerable<MachineFinding> Disk(string folder)
    {
        double free = new DriveInfo(Path.GetFullPath(folder)).AvailableFreeSpace;
        yield return new("disk space", $"{NumberFormat.Bytes(free)} free", free >= DiskFreeMin,
            "Live runs write logs and stores here. Free space, or use another folder with --out.");
        MachineFinding sync;
        DataDisk? disk = null;
        try
        {
            using var probe = new DiskSyncLatencyProbe(folder);
            double milliseconds = probe.Sample() / 1e6;
            sync = new("disk sync", NumberFormat.Milliseconds(milliseconds), milliseconds <= SyncMsMax,
                "Every commit of a live run waits for it. Use a local SSD with --out, not a network or USB disk.");
            disk = DataDisk.Of(folder);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            sync = new("disk sync", problem.Message, false, "Results cannot be written to this folder. Change to another one.");
        }
        yield return sync;
        if (disk is not null)
        {
            yield return new("file system", disk.Description, disk.Warning is null, disk.Warning?.Text ?? "Nothing needs to change.")
            {
                IsRequired = false,
            };
        }
    }
}
