using System.Data.Common;
using Microsoft.Data.Sqlite;

namespace Aurigraph.History.Stores;

/// <summary>A history in a SQLite file.</summary>
/// <param name="file">Path of the file.</param>
/// <param name="patienceSeconds">How long to wait for a lock.</param>
internal sealed class SqliteDatabase(string file, int patienceSeconds) : HistoryDatabase
{
    private const int Busy = 5;
    private const int Locked = 6;
    private const int ReadOnly = 8;
    private const int Corrupt = 11;
    private const int Full = 13;
    private const int CannotOpen = 14;
    private const int NotADatabase = 26;

    /// <summary>SQLITE_IOERR_SHMSIZE. Even a reader must enlarge the index of the write-ahead log, and a full disk fails that.</summary>
    private const int CannotEnlargeIndex = 4_874;

    /// <inheritdoc/>
    public override string NumberedKey => "INTEGER PRIMARY KEY AUTOINCREMENT";

    /// <inheritdoc/>
    public override string Bytes => "BLOB";

    /// <inheritdoc/>
    public override DbConnection? Open(bool creates)
    {
        EnsurePossible();
        if (!creates && !File.Exists(file))
            return null;
        if (creates && Path.GetDirectoryName(Path.GetFullPath(file)) is { } folder)
            Directory.CreateDirectory(folder);
        var connection = new SqliteConnection(new SqliteConnectionStringBuilder
        {
            DataSource = Path.GetFullPath(file), // SQLite gives names such as :memory: a meaning of their own.
            Mode = creates ? SqliteOpenMode.ReadWriteCreate : SqliteOpenMode.ReadWrite,
            DefaultTimeout = patienceSeconds,
            ForeignKeys = true,
            Pooling = false, // A pooled connection would leave the files of the write-ahead log behind.
        }.ToString());
        try
        {
            connection.Open();
            return connection;
        }
        catch (SqliteException)
        {
            connection.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public override DbTransaction BeginWrite(DbConnection connection) =>
        ((SqliteConnection)connection).BeginTransaction(deferred: false);

    /// <inheritdoc/>
    public override bool HasTables(DbConnection connection, DbTransaction? transaction) =>
        Scalar(connection, transaction, "SELECT 1 FROM sqlite_master WHERE name = 'aurigraph_history'") is not null;

    /// <inheritdoc/>
    public override string? Objection(DbConnection connection, DbTransaction transaction) =>
        Scalar(connection, transaction, "SELECT 1 FROM sqlite_master") is not null ? "it is the database of another program" : null;

    /// <summary>Lets others read while one program writes. The setting stays in the file.</summary>
    public override void Complete(DbConnection connection) => Scalar(connection, null, "PRAGMA journal_mode = WAL");

    /// <inheritdoc/>
    public override string Explain(Exception problem) => CodeOf(problem) switch
    {
        Busy or Locked => StillLocked(patienceSeconds),
        NotADatabase => "it is not a SQLite file; name another file with --history",
        Corrupt => "the file is damaged; move it away, and a new one is created",
        ReadOnly or CannotOpen => "the file or its folder cannot be written; check their permissions, or name another file with --history",
        Full => "the disk is full; free some space",
        _ => $"{problem.Message.TrimEnd('.')}; name a regular file with --history",
    };

    private static int? CodeOf(Exception problem) =>
        problem is SqliteException { SqliteExtendedErrorCode: CannotEnlargeIndex } ? Full : (problem as SqliteException)?.SqliteErrorCode;

    /// <summary>SQLite would notice these mistakes only when it writes, which is after the run.</summary>
    private void EnsurePossible()
    {
        string? above = Path.GetDirectoryName(Path.GetFullPath(file));
        if (Directory.Exists(file) || above == "/dev")
            throw new IOException("it is a folder or a device");
        for (; above is not null; above = Path.GetDirectoryName(above))
        {
            if (File.Exists(above))
                throw new IOException($"{above} is a file, not a folder");
        }
    }
}
