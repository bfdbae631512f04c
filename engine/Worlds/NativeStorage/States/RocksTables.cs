using System.Globalization;

namespace Aurigraph.Storage.States;

/// <summary>Puts the initial rows into a RocksDB database as finished table files, without its log, write buffers or compactions.
/// <para>Table files never change, so the databases of a process share them through hard links. A new database offers its files to the
/// others until it is closed. Meanwhile a compaction may remove them, but RocksDB never uses a file name again.</para></summary>
/// <param name="folder">The folder of the database.</param>
/// <param name="database">The open database.</param>
/// <param name="settings">Its settings.</param>
/// <param name="options">Its options.</param>
internal sealed class RocksTables(string folder, nint database, StateStoreSettings settings, RocksOptions options) : IDisposable
{
    /// <summary>Bytes of rows in a file if the write buffer is smaller. Each file costs a few syncs.</summary>
    private const long FileBytesMin = 8 << 20;

    /// <summary>Held while a database gets its rows, so that the others wait for its files. Guards <see cref="Offers"/>.</summary>
    private static readonly Lock Loading = new();

    private static readonly List<Offer> Offers = [];

    private readonly string _unfinished = Path.Combine(folder, "unfinished");
    private Offer? _offer;

    /// <summary>Adds the rows, atomically. They are durable on return.</summary>
    /// <param name="rows">The rows.</param>
    /// <param name="isEmpty">Whether nothing was ever written to the database, so that it will have no other table files.</param>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public void Load(InitialRows rows, bool isEmpty)
    {
        string format = RocksOptions.TableFormat(settings);
        // A crash may have left some.
        RemoveUnfinished();
        lock (Loading)
        {
            if (Offers.FindLast(offer => offer.Rows == rows && offer.Format == format) is not { } found || !TryShare(found.Files))
                Build(rows);
            if (isEmpty)
                Offers.Add(_offer = new Offer(rows, format, Directory.GetFiles(Path.GetFullPath(folder), "*.sst")));
        }
    }

    /// <summary>Withdraws the offer. Call it before the database is closed.</summary>
    public void Dispose()
    {
        if (_offer is null)
            return;
        lock (Loading)
            Offers.Remove(_offer);
    }

    private void RemoveUnfinished()
    {
        if (Directory.Exists(_unfinished))
            Directory.Delete(_unfinished, recursive: true);
    }

    private bool TryShare(string[] files)
    {
        try
        {
            Ingest(files);
            return true;
        }
        catch (IOException) when (!Array.TrueForAll(files, File.Exists))
        {
            return false;
        }
    }

    private void Build(InitialRows rows)
    {
        long rowsPerFile = Math.Max(FileBytesMin, settings.WriteBuffer.Bytes) / (AccountKey.Size + rows.RowSize);
        Directory.CreateDirectory(_unfinished);
        try
        {
            List<string> files = [];
            for (long first = 0; first < rows.Count; first += rowsPerFile)
            {
                files.Add(Path.Combine(_unfinished, first.ToString(CultureInfo.InvariantCulture)));
                Write(files[^1], rows, first, Math.Min(rows.Count, first + rowsPerFile));
            }
            Ingest([.. files]);
        }
        finally
        {
            RemoveUnfinished();
        }
    }

    private void Write(string path, InitialRows rows, long first, long end)
    {
        nint fileOptions = RocksLibrary.CreateFileOptions();
        RocksLibrary.SetBytesPerSync(fileOptions, RocksOptions.BytesPerSync);
        RocksLibrary.SetStrictSync(fileOptions, 1);
        nint writer = RocksLibrary.CreateTableWriter(fileOptions, options.Handle);
        try
        {
            RocksLibrary.BeginTable(writer, path, out nint error);
            RocksLibrary.Check(error);
            rows.Visit(first, end, (key, row) =>
            {
                RocksLibrary.PutInTable(writer, key, (nuint)key.Length, row, (nuint)row.Length, out nint failure);
                RocksLibrary.Check(failure);
            });
            RocksLibrary.FinishTable(writer, out error);
            RocksLibrary.Check(error);
        }
        finally
        {
            RocksLibrary.DestroyTableWriter(writer);
            RocksLibrary.DestroyFileOptions(fileOptions);
        }
    }

    private void Ingest(string[] files)
    {
        try
        {
            Ingest(files, isLinked: true);
        }
        catch (IOException refused) when (refused.Message.Contains("while link file", StringComparison.OrdinalIgnoreCase))
        {
            // RocksDB itself copies only across file systems, not where one has no hard links.
            Ingest(files, isLinked: false);
        }
    }

    private void Ingest(string[] files, bool isLinked)
    {
        nint ingestion = RocksLibrary.CreateIngestOptions();
        RocksLibrary.SetLinkFiles(ingestion, isLinked ? (byte)1 : (byte)0);
        RocksLibrary.Ingest(database, files, (nuint)files.Length, ingestion, out nint error);
        RocksLibrary.DestroyIngestOptions(ingestion);
        RocksLibrary.Check(error);
    }

    private sealed record Offer(InitialRows Rows, string Format, string[] Files);
}
