using System.Data.Common;

namespace Aurigraph.History.Stores;

/// <summary>What differs between the databases that can hold a history. All other SQL is the same.</summary>
internal abstract class HistoryDatabase
{
    /// <summary>Type and constraints of a column that numbers its rows.</summary>
    public abstract string NumberedKey { get; }

    /// <summary>Type of a column for bytes.</summary>
    public abstract string Bytes { get; }

    /// <summary>Chooses the database for a location.</summary>
    public static HistoryDatabase For(HistoryLocation location) => location.File is { } file
        ? new SqliteDatabase(file, location.PatienceSeconds) : new PostgresDatabase(location.Connection!, location.PatienceSeconds);

    /// <summary>Opens a connection.</summary>
    /// <param name="creates">Whether to create the database if that is possible and there is none.</param>
    /// <returns>The connection; null if there is no database.</returns>
    public abstract DbConnection? Open(bool creates);

    /// <summary>Starts a transaction that may write, and waits until it is its turn.</summary>
    public abstract DbTransaction BeginWrite(DbConnection connection);

    /// <summary>Whether the database has the tables of a history.</summary>
    public abstract bool HasTables(DbConnection connection, DbTransaction? transaction);

    /// <summary>Says why a database without the tables of a history must not get them; null if it may.</summary>
    public abstract string? Objection(DbConnection connection, DbTransaction transaction);

    /// <summary>Completes a database that has just got its tables.</summary>
    public abstract void Complete(DbConnection connection);

    /// <summary>Says what is wrong and what to do, without a full stop.</summary>
    public abstract string Explain(Exception problem);

    /// <summary>Explains that a lock was not released in time.</summary>
    protected static string StillLocked(int seconds) =>
        $"another program has locked it for more than {seconds} s; try again when that program has ended";

    /// <summary>Runs a statement and returns its first value.</summary>
    protected static object? Scalar(DbConnection connection, DbTransaction? transaction, string sql)
    {
        using DbCommand command = connection.CreateCommand();
        command.Transaction = transaction;
        command.CommandText = sql;
        return command.ExecuteScalar();
    }
}
