using System.Diagnostics;
using Aurigraph.Testbed.Sessions;
using Npgsql;

namespace Aurigraph.History.Tests.Stores;

/// <summary>A PostgreSQL server on loopback, with a random password and temporary files. It starts when a test first needs it.</summary>
public sealed class PostgresServer : IDisposable
{
    /// <summary>PostgreSQL refuses to run as root.</summary>
    private static readonly string? User = Environment.IsPrivilegedProcess ? "nobody" : null;

    private readonly string _folder = Directory.CreateTempSubdirectory("aurigraph-postgres-").FullName;
    private readonly Lazy<string> _connection;

    public PostgresServer() => _connection = new Lazy<string>(Start);

    private static string? Programs => ProgramOnPath.PostgresFolder;

    /// <summary>Creates an empty schema and returns the connection string for it.</summary>
    public string NewSchema()
    {
        string name = $"test_{Guid.NewGuid():N}";
        using var source = NpgsqlDataSource.Create(_connection.Value);
        using NpgsqlCommand command = source.CreateCommand($"CREATE SCHEMA {name}");
        command.ExecuteNonQuery();
        return $"{_connection.Value};Search Path={name}";
    }

    public void Dispose()
    {
        if (File.Exists(Path.Combine(_folder, "data", "postmaster.pid")))
            Run(User, $"{Programs}/pg_ctl", "stop", "-D", "data", "--mode=immediate");
        Directory.Delete(_folder, recursive: true);
    }

    private string Start()
    {
        string password = Guid.NewGuid().ToString("N");
        int port = FreePorts.Find(1) ?? throw new IOException("No port is free.");
        File.WriteAllText(Path.Combine(_folder, "password"), password);
        if (User is not null)
            Run(null, "chown", "-R", User, _folder);
        Run(User, $"{Programs}/initdb", "-D", "data", "-U", "tester", "--pwfile=password", "--auth=scram-sha-256", "--no-sync",
            "--no-locale", "--encoding=UTF8");
        Run(User, $"{Programs}/pg_ctl", "start", "-D", "data", "--log=log", "--timeout=120", "-o", $"-h 127.0.0.1 -p {port} -k '' -F");
        return $"Host=127.0.0.1;Port={port};Database=postgres;Username=tester;Password={password};Pooling=false;Timeout=120";
    }

    private void Run(string? user, string program, params string[] arguments)
    {
        using Process process = Process.Start(new ProcessStartInfo(program, arguments)
        {
            UserName = user,
            WorkingDirectory = _folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["LC_ALL"] = "C" },
        })!;
        if (!process.WaitForExit(TimeSpan.FromMinutes(3)))
        {
            process.Kill(entireProcessTree: true);
            Assert.Fail($"{program} did not end.");
        }
        string log = Path.Combine(_folder, "log");
        if (process.ExitCode != 0)
            Assert.Fail($"{program}: {process.StandardError.ReadToEnd()}{(File.Exists(log) ? File.ReadAllText(log) : "")}");
    }
}
