using Aurigraph.Experiment;
using Aurigraph.Scenarios.Keys;
using Aurigraph.Scenarios.Shapes;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Building;

/// <summary>Builds the settings of the state store. The size of the state is always the number of accounts times the size of one.</summary>
internal static class StorageBuilder
{
    /// <summary>In memory, balances and nonces lie in one array, which has at most 2^31 numbers.</summary>
    private const int OrderedAccountsMax = 700_000_000;

    /// <summary>Removes <c>accountSize</c> if the size of the state is given, or adds an error if both are.</summary>
    public static void Complete(KeyValues storage, ReadContext context)
    {
        if (!storage.TryGet(NodeKeys.DataSize, out ByteCount? given) || given is null)
            return;
        if (storage.IsWritten(NodeKeys.AccountSize))
            context.Errors.Add(storage.At(NodeKeys.AccountSize), storage.PathOf(NodeKeys.AccountSize),
                "`dataSize` and `accountSize` exclude each other; remove one of them");
        else
            storage.Remove(NodeKeys.AccountSize);
    }

    /// <summary>Adds an error if whole checkpoints lack what they need.</summary>
    public static void Check(KeyValues storage, KeyValues? workload, ReadContext context)
    {
        bool isWhole = storage.GetOr(NodeKeys.CheckpointInterval, null) is not null;
        if (isWhole && storage.GetOr(NodeKeys.Engine, StateEngine.RocksDb) == StateEngine.Memory)
            Refuse(NodeKeys.CheckpointInterval, "`engine: memory` writes no checkpoints; use another engine, or remove this key");
        else if (isWhole && storage.GetOr(NodeKeys.State, StateMode.Memory) == StateMode.Disk)
            Refuse(NodeKeys.CheckpointInterval, "whole checkpoints need all accounts in memory; set `state: memory`, or remove this key");
        if (isWhole && NoncesOf(storage) == NonceRule.Ordered && AccountsOf(workload) > OrderedAccountsMax)
            Refuse(NodeKeys.CheckpointInterval, "a node holds the balances and nonces of at most 700M accounts in memory; remove this key "
                + "and set `state: disk`, or lower `workload.accounts.count`");

        void Refuse(Key key, string why) => context.Errors.Add(storage.At(key), storage.PathOf(key), why);
    }

    /// <summary>Builds the settings.</summary>
    /// <param name="storage">Values of <c>storage</c>.</param>
    /// <param name="accounts">Accounts in the state.</param>
    public static StorageSettings Build(KeyValues storage, Accounts accounts)
    {
        double size = storage.Get(NodeKeys.DataSize) is { } given
            ? (double)given.Bytes / accounts.Count : storage.Get(NodeKeys.AccountSize).Bytes;
        return new StorageSettings(storage.Get(NodeKeys.Engine), new ByteCount((long)Math.Round(size * accounts.Count)),
            storage.Get(NodeKeys.Sync))
        {
            State = storage.Get(NodeKeys.State),
            CheckpointInterval = storage.GetOr(NodeKeys.CheckpointInterval, null),
            Nonces = NoncesOf(storage),
            Retention = storage.TryGet(NodeKeys.Retention, out Duration retention) ? retention : null,
            ReadAhead = storage.TryGet(NodeKeys.ReadAhead, out ByteCount readAhead) ? readAhead : null,
            MergeThreads = storage.TryGet(NodeKeys.MergeThreads, out int threads) ? threads : null,
            AccountSize = size,
            IsCompressed = storage.Get(NodeKeys.Compression) != "none",
            BloomFilterBits = storage.Get(NodeKeys.BloomFilterBits),
            WriteAmplification = storage.Get(NodeKeys.WriteAmplification),
        };
    }

    /// <summary>Memory that a process uses for its state: the cache of the store, or the balances of all its nodes.</summary>
    /// <param name="cache">Cache size from the scenario.</param>
    /// <param name="storage">Values of <c>storage</c>; null if they have errors.</param>
    /// <param name="workload">Values of <c>workload</c>; null if they have errors.</param>
    /// <param name="nodes">Number of nodes in the process that apply transactions.</param>
    public static ByteCount MemoryOf(ByteCount cache, KeyValues? storage, KeyValues? workload, int nodes)
    {
        if (!IsInMemory(storage) || AccountsOf(workload) is not { } accounts)
            return cache;
        return storage!.GetOr(NodeKeys.CheckpointInterval, null) is null
            ? new ByteCount(accounts * StorageSettings.BytesOfAccount(NoncesOf(storage)) * nodes)
            : WholeCheckpoint.MemoryOf(accounts, NoncesOf(storage)) * nodes;
    }

    /// <summary>The rule for nonces; the default if the key has an error.</summary>
    public static NonceRule NoncesOf(KeyValues storage) => storage.GetOr(NodeKeys.Nonces, NonceRule.Ordered);

    /// <summary>Whether nodes hold the accounts in memory, and still have a database; false for null.</summary>
    public static bool IsInMemory(KeyValues? storage) => storage?.GetOr(NodeKeys.State, StateMode.Disk) == StateMode.Memory
        && storage.GetOr(NodeKeys.Engine, StateEngine.RocksDb) != StateEngine.Memory;

    private static long? AccountsOf(KeyValues? workload) =>
        workload is not null && workload.TryGet(WorkloadKeys.Accounts, out KeyValues? accounts)
            ? accounts.GetOr(WorkloadKeys.AccountCount, 0) : null;
}
