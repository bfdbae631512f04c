using Aurigraph.Calibration.Clocks;
using Aurigraph.Storage.States;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Probes;

/// <summary>Looks up accounts in two state stores with the same content, as nodes do: many at once, in key order. The cache of one store
/// holds all accounts. That of the other holds few, so that nearly every lookup reads a block from a file.</summary>
internal sealed class StoreReads : IDisposable
{
    /// <summary>Accounts of each store.</summary>
    public const int Accounts = 400_000;

    private const int KeysPerLookup = 64;
    private const int Threads = 4;
    private const int LookupsPerThread = 8;
    private const long SliceNs = 5_000_000;

    // Holds filters, indexes and a sixth of the accounts: blocks come and go, in memory that no processor cache holds.
    private static readonly ByteCount SmallCache = new(8_000_000);

    // Small, so that the store has several levels, like one in use.
    private static readonly ByteCount SmallBuffer = new(2_000_000);
    private const int Updates = 16;

    private readonly ProbeFolder _cachedFolder;
    private readonly ProbeFolder _missedFolder;
    private readonly RocksDatabase _cached;
    private readonly RocksDatabase _missed;
    private readonly RandomLookups _hits = new(0);
    private readonly RandomLookups[] _misses = [.. Enumerable.Range(1, Threads).Select(seed => new RandomLookups(seed))];

    /// <summary>Writes both stores.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public StoreReads(string folder)
    {
        _cachedFolder = new ProbeFolder(folder, "state-cached");
        _missedFolder = new ProbeFolder(folder, "state-missed");
        _cached = Filled(_cachedFolder, SampleStore.Settings);
        _missed = Filled(_missedFolder, SampleStore.Settings with { Cache = SmallCache, WriteBuffer = SmallBuffer });
        for (int i = 0; i < Updates; i++)
            SampleRows.Write(_missed, i, Accounts / Updates, Updates);
        _missed.Flush();
        for (int i = 0; i < 2 * Accounts / KeysPerLookup; i++)
            _hits.LookUp(_cached);
    }

    /// <summary>Size of a store's files relative to the size of its accounts; at most 1.</summary>
    public double CompressionRatio =>
        Math.Min(1, (double)_cached.Property("rocksdb.total-sst-files-size") / Accounts / SampleRows.AccountBytes);

    /// <summary>CPU time of looking up an account whose block is in the cache, nanoseconds.</summary>
    public double SampleHit() => RepeatedTiming.ProcessorTime(() => _hits.LookUp(_cached), SliceNs) / KeysPerLookup;

    /// <summary>CPU time per block that is not in the cache, nanoseconds. Several threads wait for blocks at once, as in a node, so this
    /// includes suspending and waking them. Counts the whole process, in which nothing else runs meanwhile.</summary>
    public double SampleMiss()
    {
        double hit = SampleHit();
        long[] blocks = new long[_misses.Length];
        Thread[] threads = [.. _misses.Select((looks, i) => new Thread(() =>
        {
            for (int n = 0; n < LookupsPerThread; n++)
                blocks[i] += looks.LookUp(_missed);
        }))];
        TimeSpan start = Environment.CpuUsage.TotalTime;
        foreach (Thread thread in threads)
            thread.Start();
        foreach (Thread thread in threads)
            thread.Join();
        double spent = (Environment.CpuUsage.TotalTime - start).TotalNanoseconds;
        return Math.Max(0, spent - (hit * KeysPerLookup * LookupsPerThread * threads.Length)) / Math.Max(1, blocks.Sum());
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _cached.Dispose();
        _missed.Dispose();
        _cachedFolder.Dispose();
        _missedFolder.Dispose();
    }

    private static RocksDatabase Filled(ProbeFolder folder, StateStoreSettings settings)
    {
        var database = RocksDatabase.Open(folder.Path, settings);
        SampleRows.Write(database, 0, Accounts);
        database.Flush();
        return database;
    }

    /// <summary>Lookups by one thread.</summary>
    private sealed class RandomLookups(int seed)
    {
        private readonly byte[] _keys = new byte[KeysPerLookup * AccountKey.Size];
        private readonly long[] _accounts = new long[KeysPerLookup];
        private readonly long[] _balances = new long[KeysPerLookup];
        private readonly Random _random = new(seed);

        /// <summary>Looks up random accounts.</summary>
        /// <returns>How many blocks were read from files.</returns>
        public long LookUp(RocksDatabase database)
        {
            for (int i = 0; i < KeysPerLookup; i++)
                _accounts[i] = _random.Next(Accounts);
            Array.Sort(_accounts);
            for (int i = 0; i < KeysPerLookup; i++)
                AccountKey.Write(_keys.AsSpan(i * AccountKey.Size), 0, _accounts[i]);
            LookupCost cost = database.ReadNumbers(_keys, AccountKey.Size, _balances, absent: -1);
            if (_balances.Contains(-1))
                throw new InvalidOperationException(
                    "The state store has lost an account that was written to it. Its library does not work properly on this machine.");
            return cost.DataBlocks!.Value + cost.OtherBlocks!.Value;
        }
    }
}
