using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Units;
using Npgsql;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>A PostgreSQL whose data outlives a kill.</summary>
public sealed class TestPostgres : TestServer
{
    /// <summary>PostgreSQL refuses to run as root.</summary>
    private static readonly string? User = Environment.IsPrivilegedProcess ? "nobody" : null;

    private static string? Programs => ProgramOnPath.PostgresFolder;

    /// <summary>Starts the server unless it runs, and creates an empty database.</summary>
    public async Task<PostgresSettings> NewDatabaseAsync()
    {
        await StartAsync();
        string name = $"test_{Guid.NewGuid():N}";
        await QueryAsync("postgres", $"CREATE DATABASE {name}");
        return new PostgresSettings(Address, name, "aurigraph", PasswordFile, NodeId.None);
    }

    /// <summary>Runs a statement, and returns each row with its values between spaces.</summary>
    public async Task<List<string>> QueryAsync(string database, string sql)
    {
        await using var connection = new NpgsqlConnection($"Host={Address.Host};Port={Address.Port};Database={database};"
            + $"Username=aurigraph;Password={Password};Pooling=false;Timeout=120;GSS Encryption Mode=Disable");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await using NpgsqlDataReader reader = await command.ExecuteReaderAsync();
        List<string> rows = [];
        while (await reader.ReadAsync())
            rows.Add(string.Join(' ', Enumerable.Range(0, reader.FieldCount).Select(reader.GetValue)));
        return rows;
    }

    /// <summary>The last exported index; 0 also before there are tables.</summary>
    public async Task<long> ExportedAsync(string database) =>
        await QueryAsync(database, "SELECT 1 FROM pg_tables WHERE tablename = 'aurigraph_export'") is [] ? 0
        : long.Parse((await QueryAsync(database, "SELECT log_index FROM aurigraph_export"))[0]);

    protected override Process Launch()
    {
        if (!Directory.Exists(Path.Combine(Folder, "data")))
        {
            if (User is not null)
                Complete(null, "chown", "-R", User, Folder);
            Complete(User, $"{Programs}/initdb", "-D", "data", "-U", "aurigraph", "--pwfile=password", "--auth=scram-sha-256", "--no-sync",
                "--no-locale", "--encoding=UTF8");
        }
        // A kill loses nothing that the system has been given, so syncs would only take time.
        return Run(User, $"{Programs}/postgres", "-D", "data", "-h", Address.Host, "-p", $"{Address.Port}", "-k", "", "-F");
    }

    /// <summary>A kill would leave its shared memory behind.</summary>
    protected override void Stop(Process process) => Complete(User, $"{Programs}/pg_ctl", "stop", "-D", "data", "--mode=immediate");

    protected override async Task<bool> ServesAsync()
    {
        Task asking = QueryAsync("postgres", "SELECT 1");
        await asking.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return asking.IsCompletedSuccessfully;
    }
}
