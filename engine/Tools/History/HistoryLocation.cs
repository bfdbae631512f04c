using Npgsql;

namespace Aurigraph.History;

/// <summary>Where a history is: a SQLite file, or a PostgreSQL database.</summary>
public sealed class HistoryLocation
{
    /// <summary>The file if none is given, relative to the current folder.</summary>
    public const string DefaultFile = "results/history.db";

    /// <summary>Environment variable with the location; <c>none</c> records nothing.</summary>
    public const string Variable = "AURIGRAPH_HISTORY";

    private const string Example = "\"Host=db.example.org;Database=results;Username=ci\"";

    private HistoryLocation(string? file, string? connection, string name) => (File, Connection, Name) = (file, connection, name);

    /// <summary>Path of the SQLite file; null for PostgreSQL.</summary>
    public string? File { get; }

    /// <summary>The location for readers, without user and password.</summary>
    public string Name { get; }

    /// <summary>The connection string for PostgreSQL; null for a file.</summary>
    internal string? Connection { get; }

    /// <summary>How long to wait for other programs that write, in seconds. Each writes for a few milliseconds.</summary>
    internal int PatienceSeconds { get; set; } = 10;

    /// <summary>Reads a location as users write it.</summary>
    /// <param name="text">The path of a file, or a connection string: whatever has <c>=</c> before any slash.</param>
    /// <exception cref="HistoryException">It is a connection string with an error.</exception>
    public static HistoryLocation Parse(string text)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(text);
        if (text.Split('=')[0].Contains("://", StringComparison.Ordinal))
            throw new HistoryException($"The history is given as a URL; a connection string such as {Example} was expected.");
        if (!text.Split('/', '\\')[0].Contains('=', StringComparison.Ordinal))
            return new HistoryLocation(text, null, text);
        NpgsqlConnectionStringBuilder connection;
        try
        {
            connection = new NpgsqlConnectionStringBuilder(text);
        }
        catch (Exception wrong) when (wrong is ArgumentException or FormatException or InvalidCastException or OverflowException)
        {
            // The message of the exception may quote a part of the password, and so may its inner exceptions.
            throw new HistoryException(
                $"The history's connection string has an unknown key or a wrong value; one such as {Example} was expected.");
        }
        if (string.IsNullOrWhiteSpace(connection.Host))
            throw new HistoryException($"The history's connection string names no host; one such as {Example} was expected.");
        string port = connection.Port == NpgsqlConnection.DefaultPort ? "" : $":{connection.Port}";
        string database = connection.Database is { Length: > 0 } name ? $"/{name}" : "";
        return new HistoryLocation(null, text, $"{connection.Host}{port}{database} (PostgreSQL)");
    }

    /// <inheritdoc/>
    public override string ToString() => Name;
}
