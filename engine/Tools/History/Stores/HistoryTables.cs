using System.Data.Common;
using System.Globalization;

namespace Aurigraph.History.Stores;

/// <summary>Creates and checks the tables of a history.</summary>
internal static class HistoryTables
{
    /// <summary>Version of the tables that this program reads and writes.</summary>
    public const int Version = 1;

    /// <summary>Creates the tables if the database has none.</summary>
    /// <exception cref="HistoryException">The database belongs to another program, or its tables to another version.</exception>
    public static void Ensure(HistoryDatabase database, DbConnection connection, string name)
    {
        if (!database.HasTables(connection, null) && Create(database, connection, name))
            database.Complete(connection);
        Check(database, connection, name);
    }

    /// <summary>Checks that the database is not locked, and that it has the tables or may get them. Changes nothing.</summary>
    /// <exception cref="HistoryException">The database belongs to another program, or its tables to another version.</exception>
    public static void Probe(HistoryDatabase database, DbConnection connection, string name)
    {
        using (DbTransaction transaction = database.BeginWrite(connection))
        {
            if (NeedsTables(database, connection, transaction, name))
                return;
        }
        Check(database, connection, name);
    }

    /// <summary>Checks that the database has the tables in this version.</summary>
    /// <exception cref="HistoryException">It has not.</exception>
    public static void Check(HistoryDatabase database, DbConnection connection, string name)
    {
        if (!database.HasTables(connection, null))
            throw new HistoryException($"{name} holds no history of results; name another one with --history.");
        using DbCommand command = connection.CreateCommand();
        command.CommandText = "SELECT version FROM aurigraph_history";
        long version = Convert.ToInt64(command.ExecuteScalar(), CultureInfo.InvariantCulture);
        if (version != Version)
        {
            throw new HistoryException($"{name} was written by {(version > Version ? "a newer" : "another")} version of aurigraph-sim " +
                $"(tables {version}, expected {Version}); it was not changed. Update aurigraph-sim, or name another with --history.");
        }
    }

    private static bool NeedsTables(HistoryDatabase database, DbConnection connection, DbTransaction transaction, string name)
    {
        if (database.HasTables(connection, transaction))
            return false;
        if (database.Objection(connection, transaction) is { } objection)
            throw new HistoryException($"{name} was not changed: {objection}. Name another history with --history.");
        return true;
    }

    private static bool Create(HistoryDatabase database, DbConnection connection, string name)
    {
        using DbTransaction transaction = database.BeginWrite(connection);
        // Another program may have created them in the meantime.
        if (!NeedsTables(database, connection, transaction, name))
            return false;
        using DbCommand command = connection.CreateCommand();
        command.Transaction = transaction;
        command.CommandText = $"""
            CREATE TABLE aurigraph_history (version INTEGER NOT NULL);
            INSERT INTO aurigraph_history VALUES ({Version});
            CREATE TABLE aurigraph_results (
                id {database.NumberedKey},
                recorded_at_ms BIGINT NOT NULL,
                command TEXT NOT NULL,
                scenario TEXT NOT NULL,
                scenario_hash TEXT NOT NULL,
                mode TEXT NOT NULL,
                version TEXT NOT NULL,
                build TEXT NOT NULL,
                seed TEXT NOT NULL,
                exit_code INTEGER NOT NULL,
                folder TEXT NOT NULL,
                committed_tps DOUBLE PRECISION,
                finality_p95_ms DOUBLE PRECISION,
                knee_tps DOUBLE PRECISION,
                finality_p95_is_at_least BOOLEAN NOT NULL);
            CREATE TABLE aurigraph_documents (
                result_id BIGINT PRIMARY KEY REFERENCES aurigraph_results (id),
                document {database.Bytes} NOT NULL,
                scenario {database.Bytes} NOT NULL);
            CREATE TABLE aurigraph_tags (
                name TEXT PRIMARY KEY,
                result_id BIGINT NOT NULL REFERENCES aurigraph_results (id));
            """;
        command.ExecuteNonQuery();
        transaction.Commit();
        return true;
    }
}
