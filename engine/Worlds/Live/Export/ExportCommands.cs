using Npgsql;

namespace Aurigraph.Live.Export;

/// <summary>Runs the statements of the export. Every value is a parameter, so no text of a user becomes SQL.</summary>
internal static class ExportCommands
{
    /// <summary>Runs a statement, and returns the number of rows that it has changed.</summary>
    public static async Task<int> RunAsync(this NpgsqlConnection connection, string sql, object[] values, CancellationToken stop)
    {
        await using NpgsqlCommand command = Of(connection, sql, values);
        return await command.ExecuteNonQueryAsync(stop);
    }

    /// <summary>Runs a query, and converts its rows.</summary>
    public static async Task<List<T>> ReadAsync<T>(
        this NpgsqlConnection connection, string sql, object[] values, Func<NpgsqlDataReader, T> read, CancellationToken stop)
    {
        await using NpgsqlCommand command = Of(connection, sql, values);
        await using NpgsqlDataReader reader = await command.ExecuteReaderAsync(stop);
        List<T> rows = [];
        while (await reader.ReadAsync(stop))
            rows.Add(read(reader));
        return rows;
    }

    /// <summary>Whether a table exists. It does not use to_regclass, whose cache can miss tables that another exporter created while this
    /// one waited for the lock.</summary>
    public static async Task<bool> HasTableAsync(this NpgsqlConnection connection, string name, CancellationToken stop) =>
        await connection.ReadAsync(
            "SELECT 1 FROM pg_tables WHERE tablename = $1 AND schemaname = ANY (current_schemas(false))", [name], _ => true, stop)
        is not [];

    /// <summary>Creates a command, which the caller disposes of.</summary>
    public static NpgsqlCommand Of(NpgsqlConnection connection, string sql, object[] values)
    {
        var command = new NpgsqlCommand(sql, connection);
        foreach (object value in values)
            command.Parameters.Add(new NpgsqlParameter { Value = value });
        return command;
    }
}
