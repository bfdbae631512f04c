using Aurigraph.Storage.States;

namespace Aurigraph.Calibration.Probes;

/// <summary>The CPU time of compactions in the state store, per byte written. Threads of the database do the work, so this counts the CPU
/// time of the whole process, in which nothing else runs meanwhile.</summary>
internal sealed class StoreMergePerByteProbe : ICostProbe
{
    /// <summary>The name of the cost for rows that are not accounts.</summary>
    public const string OfRecords = "storeMergePerRecordByte";

    private const int Accounts = 100_000;

    /// <summary>The file that is merged into the store updates one in so many accounts.</summary>
    private const int Every = 8;

    private readonly ProbeFolder _folder;
    private readonly RocksDatabase _database;
    private readonly int _rowBytes;
    private int _first;

    /// <summary>Creates a store that contains each row once.</summary>
    /// <param name="folder">The folder in which the store is created.</param>
    /// <param name="rowBytes">The size of a row with its key. The store has the same size with any rows.</param>
    /// <exception cref="IOException">The folder cannot be written.</exception>
    public StoreMergePerByteProbe(string folder, int rowBytes = SampleRows.AccountBytes)
    {
        (_folder, _rowBytes) = (new ProbeFolder(folder, $"state-merged-{rowBytes}"), rowBytes);
        _database = RocksDatabase.Open(_folder.Path, SampleStore.Settings);
        SampleRows.Write(_database, 0, Rows, rowBytes: rowBytes);
        _database.Merge();
    }

    /// <inheritdoc/>
    public string Key => HasAccounts ? "storeMergePerByte" : OfRecords;

    /// <inheritdoc/>
    public string Source => "measured: CPU time of a RocksDB compaction that merges "
        + $"{Rows / Every} {(HasAccounts ? "accounts" : "records")} into {Rows}, per byte written";

    /// <summary>Not covered: compactions of large files, which have relatively less overhead.</summary>
    public double Substitute => 0.2;

    private bool HasAccounts => _rowBytes == SampleRows.AccountBytes;

    private int Rows => Accounts * SampleRows.AccountBytes / _rowBytes;

    /// <inheritdoc/>
    public double Sample()
    {
        SampleRows.Write(_database, _first, Rows / Every, Every, _rowBytes);
        _first = (_first + 1) % Every;
        _database.Flush();
        TimeSpan start = Environment.CpuUsage.TotalTime;
        _database.Merge();
        return (Environment.CpuUsage.TotalTime - start).TotalNanoseconds / (Rows * (double)_rowBytes);
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _database.Dispose();
        _folder.Dispose();
    }
}
