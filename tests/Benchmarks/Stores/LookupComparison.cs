using System.Diagnostics;
using System.Globalization;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Benchmarks.Stores;

/// <summary>Measures the cost of looking up an account and writing it back, at three ratios of state to cache. It compares the current
/// store with a baseline that has pages of 512 balances. Device bytes are the bytes that the system read from disk for
/// this process. Files are dropped from the page cache regularly, so that no look-up is served from there.</summary>
internal static class LookupComparison
{
    private const int Measured = 20_000;
    private const int LookupsBetweenDrops = 500;
    private const int UpdatedAtOnce = 20_000;
    private const int Checkpoints = 30;

    private static readonly int[] Ratios = [1, 4, 16];

    /// <summary>Prints a table.</summary>
    /// <param name="folder">A folder on the disk to measure.</param>
    /// <param name="accounts">Number of accounts.</param>
    /// <param name="rowSize">Size of an account without its key, bytes.</param>
    public static void Run(string folder, long accounts, int rowSize)
    {
        long state = accounts * (AccountKey.Size + rowSize);
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{accounts:N0} accounts, {state / 1e6:F0} MB of keys and rows."));
        Console.WriteLine(
            "| store | state / cache | bytes written per byte changed | miss ratio | CPU us per look-up | CPU us per miss | KB read per miss | index and filter blocks per miss |");
        Console.WriteLine("| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |");
        foreach (IMeasuredStore store in new IMeasuredStore[] { new PagedStore(accounts), new RowStore(accounts, rowSize) })
        {
            string place = Path.Combine(folder, "lookup-comparison");
            if (Directory.Exists(place))
                Directory.Delete(place, recursive: true);
            Directory.CreateDirectory(place);
            var settings = new StateStoreSettings
            {
                WriteBuffer = new ByteCount(Math.Max(1_000_000, state / 16)),
                Cache = new ByteCount(state),
            };
            double amplification = Fill(store, place, settings, accounts, rowSize);
            double hitCost = 0;
            foreach (int ratio in Ratios)
            {
                foreach (int atOnce in store.KeysAtOnce)
                {
                    using IDisposable open = store.Open(place, settings with { Cache = new ByteCount(state / ratio) });
                    Reading reading = LookUp(store, place, accounts, atOnce, warmUp: Math.Min(accounts, 60_000));
                    if (reading.Misses < Measured / 100)
                        hitCost = reading.CpuMicroseconds / Measured;
                    Console.WriteLine(Line(atOnce > 1 ? $"{store.Name}, {atOnce} per call"
                        : store.Name, ratio, amplification, reading, hitCost));
                }
            }
            Directory.Delete(place, recursive: true);
        }
    }

    private static string Line(string name, int ratio, double amplification, Reading reading, double hitCost)
    {
        double misses = reading.Misses;
        double missCost = (reading.CpuMicroseconds - ((Measured - misses) * hitCost)) / misses;
        string ofMiss = misses < Measured / 100 ? "| | |" : string.Create(CultureInfo.InvariantCulture,
            $"{missCost:F0} | {reading.DeviceBytes / misses / 1_000:F1} | {reading.OtherBlocks / misses:F2} |");
        return string.Create(CultureInfo.InvariantCulture,
            $"| {name} | {ratio} | {amplification:F1} | {misses / Measured:P0} | {reading.CpuMicroseconds / Measured:F1} | {ofMiss}");
    }

    /// <summary>Writes all accounts in order, then random ones in several checkpoints.</summary>
    /// <returns>Bytes written per byte changed, in the second part.</returns>
    private static double Fill(IMeasuredStore store, string place, StateStoreSettings settings, long accounts, int rowSize)
    {
        using IDisposable open = store.Open(place, settings);
        for (long from = 0; from < accounts; from += UpdatedAtOnce)
            store.Write([.. Enumerable.Range(0, (int)Math.Min(UpdatedAtOnce, accounts - from)).Select(i => from + i)]);
        store.Settle();
        var random = new Random(1);
        long before = ProcessInput.Written();
        long changed = 0;
        for (int i = 0; i < Checkpoints; i++)
        {
            long[] drawn = [.. Enumerable.Range(0, UpdatedAtOnce).Select(_ => random.NextInt64(accounts)).Distinct().Order()];
            store.Write(drawn);
            changed += drawn.Length;
        }
        store.Settle();
        return (ProcessInput.Written() - before) / (double)(changed * (AccountKey.Size + rowSize));
    }

    private static Reading LookUp(IMeasuredStore store, string place, long accounts, int atOnce, long warmUp)
    {
        var random = new Random(2);
        long[] drawn = new long[atOnce];
        for (long i = 0; i < warmUp; i += atOnce)
            store.LookUp(Drawn());
        var sum = default(Reading);
        for (int done = 0; done < Measured;)
        {
            PageCache.Drop(place);
            long bytes = ProcessInput.Read();
            TimeSpan cpu = Environment.CpuUsage.TotalTime;
            for (int i = 0; i < LookupsBetweenDrops && done < Measured; i += atOnce, done += atOnce)
            {
                LookupCost cost = store.LookUp(Drawn());
                sum = sum with { Misses = sum.Misses + cost.DataBlocks!.Value, OtherBlocks = sum.OtherBlocks + cost.OtherBlocks!.Value };
            }
            sum = sum with
            {
                CpuMicroseconds = sum.CpuMicroseconds + (Environment.CpuUsage.TotalTime - cpu).TotalMicroseconds,
                DeviceBytes = sum.DeviceBytes + ProcessInput.Read() - bytes,
            };
        }
        return sum;

        long[] Drawn()
        {
            for (int i = 0; i < drawn.Length; i++)
                drawn[i] = random.NextInt64(accounts);
            Array.Sort(drawn);
            return drawn;
        }
    }

    private readonly record struct Reading(long Misses, long OtherBlocks, double CpuMicroseconds, long DeviceBytes);
}
