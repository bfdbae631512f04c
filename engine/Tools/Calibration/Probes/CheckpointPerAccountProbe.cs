using Aurigraph.Calibration.Clocks;
using Aurigraph.Node.Ledger;
using Aurigraph.Storage.States;

namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time per changed account of a durable checkpoint: copy its page, stage it and write it with the others. Counts the
/// thread that writes, but not the compactions that the database runs later.</summary>
internal sealed class CheckpointPerAccountProbe : IFactProbe
{
    private const int Transfers = 10_000;

    private readonly ProbeFolder _folder;
    private readonly RocksDatabase _database;
    private readonly AccountBook _accounts = SampleAccounts.Book();
    private readonly byte[] _transfers = SampleAccounts.Transfers(Transfers, seed: 2);

    /// <summary>Creates an empty store.</summary>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public CheckpointPerAccountProbe(string folder)
    {
        _folder = new ProbeFolder(folder, "state-checkpoint");
        _database = RocksDatabase.Open(_folder.Path, SampleStore.Settings);
    }

    /// <inheritdoc/>
    public string Key => "checkpointPerAccount";

    /// <inheritdoc/>
    public string Source =>
        $"measured: CPU time of a durable checkpoint in RocksDB after {Transfers} transfers between " +
        $"{SampleAccounts.Count / 1_000_000}M accounts, divided by 2 accounts per transfer; checkpoints write whole pages of " +
        $"{AccountPages.Size} balances, so with fewer changes each costs more; without compaction";

    /// <inheritdoc/>
    public double Substitute => 0.1;

    /// <inheritdoc/>
    public double Sample()
    {
        _accounts.Apply(_transfers, SampleTransaction.SignedSize);
        long start = ThreadClock.Nanoseconds;
        DatabaseStateStore.Stage(_database, LedgerState.Empty, _accounts.TakeChanges().Pages);
        _database.Commit(isSynced: true);
        return (ThreadClock.Nanoseconds - start) / (2.0 * Transfers);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _database.Dispose();
        _folder.Dispose();
    }
}
