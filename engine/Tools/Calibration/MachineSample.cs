using System.Diagnostics;
using Aurigraph.Calibration.Clocks;
using Aurigraph.Calibration.Probes;
using Aurigraph.Units;

namespace Aurigraph.Calibration;

/// <summary>A rough measurement of this machine that takes about half a second.</summary>
/// <param name="MessageNs">CPU time of a small message at one end of a loopback connection; the cost <c>messageConstant</c>.</param>
/// <param name="SyncCpuNs">CPU time of a small write with its sync.</param>
/// <param name="SyncsPerSecond">Syncs that the disk completes per second for all writers together.</param>
public sealed record MachineSample(double MessageNs, double SyncCpuNs, double SyncsPerSecond)
{
    private const int WritersMax = 16;
    private const int MessageSamples = 5;
    private static readonly TimeSpan DiskTime = TimeSpan.FromMilliseconds(250);

    /// <summary>Measures the machine.</summary>
    /// <param name="folder">An existing folder on the disk to measure. Nothing is left in it.</param>
    /// <param name="writers">How many files are synced at once; at least 1. At most 16 are tried.</param>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public static MachineSample Take(string folder, int writers)
    {
        using var messages = new MessageConstantProbe();
        double messageNs = Quantile.Median([.. Enumerable.Range(0, MessageSamples).Select(_ => messages.Sample())]);
        string purpose = $"sample-{Guid.NewGuid():N}";
        Task<Syncs>[] running = [.. Enumerable.Range(0, Math.Min(writers, WritersMax)).Select(writer => Task.Factory.StartNew(
            () => Sync(folder, $"{purpose}-{writer}"), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default))];
        Syncs[] done = Task.WhenAll(running).GetAwaiter().GetResult();
        return new MachineSample(messageNs, done.Sum(s => s.CpuNs) / done.Sum(s => s.Count), done.Sum(s => s.Count / s.Seconds));
    }

    /// <summary>Overwrites one block again and again. Nodes, too, write into files that do not grow.</summary>
    private static Syncs Sync(string folder, string purpose)
    {
        using var file = new DiskFile(folder, purpose);
        byte[] block = SampleTransaction.Bytes(0, DurableLog.Small);
        file.Write(block, 0);
        file.Sync();
        (long cpu, int count) = (ThreadClock.Nanoseconds, 0);
        var spent = Stopwatch.StartNew();
        do
        {
            file.Write(block, 0);
            file.Sync();
            count++;
        }
        while (spent.Elapsed < DiskTime);
        return new Syncs(count, ThreadClock.Nanoseconds - cpu, spent.Elapsed.TotalSeconds);
    }

    private sealed record Syncs(int Count, double CpuNs, double Seconds);
}
