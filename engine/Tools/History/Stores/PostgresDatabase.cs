using System.Data.Common;
using Npgsql;

namespace Aurigraph.History.Stores;

/// <summary>A history in a PostgreSQL database, which may also hold other tables.</summary>
/// <param name="connectionString">As Npgsql reads it.</param>
/// <param name="patienceSeconds">How long to wait for a lock.</param>
internal sealed class PostgresDatabase(string connectionString, int patienceSeconds) : HistoryDatabase
{
    /// <summary>Key of the lock that writers take, so that two of them do not create the tables at the same time.</summary>
    private const long LockKey = 0x4175_7269_6772_6170;

    /// <inheritdoc/>
    public override string NumberedKey => "BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY";

    /// <inheritdoc/>
    public override string Bytes => "BYTEA";

    /// <inheritdoc/>
    public override DbConnection? Open(bool creates)
    {
        var connection = new NpgsqlConnection();
        try
        {
            connection.ConnectionString = new NpgsqlConnectionStringBuilder(connectionString)
            {
                ApplicationName = "aurigraph-sim",
                Pooling = false, // A command needs one connection.
            }.ToString();
            connection.Open();
            Scalar(connection, null, $"SET lock_timeout = '{patienceSeconds}s'");
            return connection;
        }
        catch (Exception wrong) when (wrong is ArgumentException or FormatException or OverflowException or NotSupportedException)
        {
            // Npgsql checks ports and combinations of keys only now.
            connection.Dispose();
            throw new HistoryException("The history's connection string has a wrong port, or keys that do not fit together; correct it.");
        }
        catch (Exception)
        {
            connection.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public override DbTransaction BeginWrite(DbConnection connection)
    {
        DbTransaction transaction = connection.BeginTransaction();
        try
        {
            Scalar(connection, transaction, $"SELECT pg_advisory_xact_lock({LockKey})");
            return transaction;
        }
        catch (DbException)
        {
            transaction.Dispose();
            throw;
        }
    }

    /// <inheritdoc/>
    public override bool HasTables(DbConnection connection, DbTransaction? transaction) =>
        // Not to_regclass: its cache can miss tables that another program created while this one waited for the lock.
        Scalar(connection, transaction, "SELECT 1 FROM pg_tables " +
            "WHERE tablename = 'aurigraph_history' AND schemaname = ANY (current_schemas(false))") is not null;

    /// <inheritdoc/>
    public override string? Objection(DbConnection connection, DbTransaction transaction) =>
        Scalar(connection, transaction, "SELECT has_schema_privilege(current_schema(), 'CREATE')") is true ? null
            : "this user needs the permission CREATE on a schema of the search path";

    /// <inheritdoc/>
    public override void Complete(DbConnection connection)
    {
    }

    /// <inheritdoc/>
    public override string Explain(Exception problem) => problem switch
    {
        PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege } =>
            "this user may not create or use its tables; ask for the permission, or use another database",
        PostgresException { SqlState: PostgresErrorCodes.InvalidPassword or PostgresErrorCodes.InvalidAuthorizationSpecification } =>
            "it refused the user name or password; check both",
        PostgresException { SqlState: PostgresErrorCodes.InvalidCatalogName } => "the server has no such database; create it first",
        PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable } => StillLocked(patienceSeconds),
        PostgresException server => $"{server.MessageText.TrimEnd('.')}; repair the database, or name another one with --history",
        NpgsqlException { InnerException: null } => $"{problem.Message.TrimEnd('.')}; check the connection string",
        _ => $"it does not answer ({problem.GetBaseException().Message.TrimEnd('.')}); check its address, and whether it runs",
    };
}
