using Aurigraph.Units;

namespace Aurigraph.Experiment;

/// <summary>The whole checkpoints of one node: size, timing and costs. Both worlds and the closed-form model use this arithmetic.
/// <para>One thread copies a piece of the accounts, writes it to a file and syncs it, and then takes the next. It pays the calibrated costs
/// of copying pages and of writing a log. Nothing is flushed or merged, and the event loop copies nothing.</para>
/// <para>Not modelled: saving the old value of an account that changes while a checkpoint is written, and reading the checkpoint at a
/// start.</para></summary>
/// <param name="Bytes">Size of a checkpoint, and of a snapshot.</param>
/// <param name="Interval">Time from the beginning of one to that of the next, unless writing takes longer.</param>
/// <param name="Entries">One begins early after so many entries. Applying stops while twice as many are in no durable checkpoint.</param>
public sealed record WholeCheckpoint(long Bytes, Duration Interval, int Entries)
{
    /// <summary>Bytes that are written and synced at a time.</summary>
    public const int PieceBytes = 2 << 20;

    /// <summary>About the memory that a changed number takes while it is written as a row.</summary>
    private const int AmendedWordBytes = 32;

    /// <summary>How many times <see cref="Entries"/> a log may hold beyond its usual length: twice for what is not durable, and once for
    /// the receiver of a snapshot.</summary>
    private const int LogSpans = 3;

    /// <summary>Those entries may take this part of a validator's memory.</summary>
    private const int LogsPerMemory = 8;

    /// <summary>The most entries that a validator's log holds for these checkpoints, beyond its usual length.</summary>
    public long LogEntries => (long)LogSpans * Entries;

    /// <summary>Synced writes of a checkpoint: its pieces, and the switch to it.</summary>
    public double Syncs => Math.Ceiling((double)Bytes / PieceBytes) + 1;

    /// <summary>The checkpoints of each node in a container; null if they hold only changes, or the nodes keep no accounts.</summary>
    public static WholeCheckpoint? Of(ExperimentDefinition experiment, Container container)
    {
        if (experiment.Storage is not { WritesWholeCheckpoints: true, CheckpointInterval: { } interval } || container.Role == NodeRole.Slim)
            return null;
        long room = container.Memory.Bytes / container.Nodes.Count / LogsPerMemory / LogSpans / ProcessBudget.LogEntryBytes;
        return new WholeCheckpoint(BytesOf(experiment.Workload.Accounts.Count, experiment.Storage.Nonces), interval,
            container.Role == NodeRole.Validator ? (int)Math.Clamp(room, 1, int.MaxValue / LogSpans) : int.MaxValue);
    }

    /// <summary>The memory that one node needs for its accounts: the current values, room for their old ones while a checkpoint is
    /// written, and two bits for each value. That is 16.25 bytes per account, and 48.75 with ordered nonces.</summary>
    public static ByteCount MemoryOf(long accounts, NonceRule nonces) => new(BytesOf(accounts, nonces) * 65 / 32);

    /// <summary>Whether a checkpoint that records have made due may write only the accounts that have changed.</summary>
    public static bool CanBeAmended(ExperimentDefinition experiment) =>
        experiment.Storage.WritesWholeCheckpoints && experiment.RecordLimits().HasRecords;

    /// <summary>The most changed balances and numbers of nonces that such a checkpoint writes. With more, it writes all accounts.</summary>
    /// <param name="recordBytes">The room for changed records. The accounts may take half as much.</param>
    public static int AmendedWordsMax(long recordBytes) => (int)Math.Max(1, recordBytes / 2 / AmendedWordBytes);

    /// <summary>Estimates how many of those numbers so many transactions change; null unless <see cref="CanBeAmended"/>.</summary>
    internal static Func<double, double>? ChangedWords(ExperimentDefinition experiment)
    {
        if (!CanBeAmended(experiment))
            return null;
        var touched = new TouchedAccounts(new AccountPopularity(experiment.Workload.Accounts.Count, experiment.Workload.Accounts.Zipf));
        double writes = experiment.Costs.StoreReadsPerTransaction * experiment.Workload.AccountsInTransfers.Written;
        int perSigner = experiment.Storage.Nonces == NonceRule.Ordered ? 2 : 0;
        return transactions => touched.Among(transactions * writes) + (perSigner * touched.Among(transactions));
    }

    /// <summary>CPU time of a checkpoint, nanoseconds.</summary>
    public double CpuNs(NodeCosts costs) => costs.Of(NodeCost.CheckpointConstant) + ((Syncs - 1) * costs.Of(NodeCost.SyncCpu))
        + (Bytes * (costs.Of(NodeCost.CheckpointCopyPerByte) + costs.Of(NodeCost.WritePerByte)));

    private static long BytesOf(long accounts, NonceRule nonces) => accounts * StorageSettings.BytesOfAccount(nonces);
}
