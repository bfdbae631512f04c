using System.Data.Common;
using System.Globalization;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using Aurigraph.History.Stores;
using Aurigraph.Units;

namespace Aurigraph.History;

/// <summary>A history of results. Several programs can use it at the same time: each change is one short transaction.</summary>
public sealed partial class ResultHistory : IDisposable
{
    /// <summary>More results than this are not listed at once.</summary>
    public const int ListMax = 1_000_000;

    /// <summary>The name of the newest result.</summary>
    public const string Latest = "latest";

    private const string Columns = "id, recorded_at_ms, command, scenario, scenario_hash, mode, version, build, seed, exit_code, folder, " +
        "committed_tps, finality_p95_ms, knee_tps, finality_p95_is_at_least";

    private readonly HistoryLocation _location;
    private readonly HistoryDatabase _database;
    private readonly DbConnection _connection;

    private ResultHistory(HistoryLocation location, HistoryDatabase database, DbConnection connection) =>
        (_location, _database, _connection) = (location, database, connection);

    /// <summary>Opens a history.</summary>
    /// <param name="location">Where it is.</param>
    /// <param name="creates">Whether to create it if there is none.</param>
    /// <exception cref="HistoryException">There is none, it belongs to another program, or it cannot be used.</exception>
    public static ResultHistory Open(HistoryLocation location, bool creates)
    {
        ArgumentNullException.ThrowIfNull(location);
        var database = HistoryDatabase.For(location);
        return Guard(location, database, () =>
        {
            DbConnection connection = database.Open(creates)
                ?? throw new HistoryException($"There is no history at {location}; run a scenario first, or name one with --history.");
            try
            {
                if (creates)
                    HistoryTables.Ensure(database, connection, location.Name);
                else
                    HistoryTables.Check(database, connection, location.Name);
                return new ResultHistory(location, database, connection);
            }
            catch (Exception)
            {
                connection.Dispose();
                throw;
            }
        });
    }

    /// <summary>Checks that a history answers, is not locked, and is one of this version or a new one. Changes nothing.</summary>
    /// <exception cref="HistoryException">It cannot be used.</exception>
    public static void Probe(HistoryLocation location)
    {
        ArgumentNullException.ThrowIfNull(location);
        var database = HistoryDatabase.For(location);
        Guard(location, database, () =>
        {
            using DbConnection? connection = database.Open(creates: false);
            if (connection is not null)
                HistoryTables.Probe(database, connection, location.Name);
            return true;
        });
    }

    /// <summary>Adds a result.</summary>
    /// <param name="result">The result.</param>
    /// <param name="at">When it was measured.</param>
    /// <returns>Its ID.</returns>
    /// <exception cref="HistoryException">It cannot be written.</exception>
    public long Add(NewResult result, DateTimeOffset at)
    {
        ArgumentNullException.ThrowIfNull(result);
        (ResultFacts facts, KeyFigures figures) = (result.Facts, result.Figures);
        byte[] document = StoredText.Compress(result.Document), scenario = StoredText.Compress(result.Scenario);
        return Guard(() =>
        {
            using DbTransaction transaction = _database.BeginWrite(_connection);
            long id = Convert.ToInt64(Command(transaction,
                $"INSERT INTO aurigraph_results ({Columns[4..]}) " +
                "VALUES (@at, @command, @scenario, @hash, @mode, @version, @build, @seed, @code, @folder, @tps, @p95, @knee, @bound) " +
                "RETURNING id",
                ("at", at.ToUnixTimeMilliseconds()), ("command", facts.Command), ("scenario", facts.Scenario), ("hash", facts.ScenarioHash),
                ("mode", facts.Mode), ("version", facts.Version), ("build", facts.Build),
                ("seed", facts.Seed.ToString(CultureInfo.InvariantCulture)), ("code", facts.ExitCode), ("folder", facts.Folder),
                ("bound", figures.FinalityP95IsAtLeast),
                ("tps", figures.CommittedTps), ("p95", figures.FinalityP95), ("knee", figures.KneeTps)).ExecuteScalar(),
                CultureInfo.InvariantCulture);
            Command(transaction, "INSERT INTO aurigraph_documents VALUES (@id, @document, @scenario)",
                ("id", id), ("document", document), ("scenario", scenario)).ExecuteNonQuery();
            transaction.Commit();
            return id;
        });
    }

    /// <summary>Lists results, the newest first.</summary>
    /// <param name="count">At most this many.</param>
    /// <param name="scenario">Only results of this scenario, also as a part of a study; null for all.</param>
    /// <exception cref="HistoryException">It cannot be read.</exception>
    public IReadOnlyList<RecordedResult> List(int count, string? scenario = null) => Guard(() => scenario is null
        ? Read($"SELECT {Columns} FROM aurigraph_results ORDER BY id DESC LIMIT @count", ("count", count))
        // Not LIKE: it has wildcards, and ignores case only in SQLite.
        : Read($"SELECT {Columns} FROM aurigraph_results WHERE replace(', ' || scenario || ',', @part, '') <> ', ' || scenario || ',' " +
            "ORDER BY id DESC LIMIT @count", ("count", count), ("part", $", {scenario},")));

    /// <summary>Finds a result.</summary>
    /// <param name="name">Its ID, one of its tags, or <see cref="Latest"/>.</param>
    /// <returns>The result; null if there is none.</returns>
    /// <exception cref="HistoryException">It cannot be read.</exception>
    public RecordedResult? Find(string name) => Guard(() =>
        (long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out long id)
            ? Read($"SELECT {Columns} FROM aurigraph_results WHERE id = @id", ("id", id))
            : name == Latest ? List(1)
            : Read($"SELECT {Columns} FROM aurigraph_results WHERE id = (SELECT result_id FROM aurigraph_tags WHERE name = @name)",
                ("name", name))) is [var found, ..] ? found : null);

    /// <summary>Finds a result that must be there.</summary>
    /// <param name="name">Its ID, one of its tags, or <see cref="Latest"/>.</param>
    /// <exception cref="HistoryException">There is none, or it cannot be read.</exception>
    public RecordedResult Get(string name)
    {
        if (Find(name) is { } found)
            return found;
        string near = NearestName.Hint(name, Guard(Tags).Select(t => t.Name));
        throw new HistoryException(
            $"{_location} has no result `{name}`{(near.Length > 0 ? near : ".")} `{ProgramName.Text} history list` shows all results.");
    }

    /// <summary>Returns summary.json or capacity.json of a result.</summary>
    /// <exception cref="HistoryException">There is no such result, or it cannot be read.</exception>
    public string DocumentOf(long id) =>
        Guard(() => Text("document", id) is { Length: > 0 } document ? document : throw new InvalidDataException("a document is empty"));

    /// <summary>Returns the resolved scenario of a run; empty for studies.</summary>
    /// <exception cref="HistoryException">There is no such result, or it cannot be read.</exception>
    public string ScenarioOf(long id) => Text("scenario", id);

    /// <summary>Gives a result a name.</summary>
    /// <param name="id">ID of the result.</param>
    /// <param name="tag">Letters, digits, <c>-</c>, <c>_</c> and <c>.</c>, but not only digits.</param>
    /// <param name="moves">Whether to take the name from another result that has it.</param>
    /// <exception cref="HistoryException">The name cannot be used, another result has it, or there is no such result.</exception>
    public void Tag(long id, string tag, bool moves)
    {
        if (tag == Latest)
            throw new HistoryException($"`{Latest}` cannot be a tag: it always names the newest result. Choose another name.");
        if (!TagShape().IsMatch(tag))
            throw new HistoryException($"`{tag}` cannot be a tag: use at most 60 letters, digits, -, _ and ., but not only digits.");
        Guard(() =>
        {
            using DbTransaction transaction = _database.BeginWrite(_connection);
            object? other = Command(transaction, "SELECT result_id FROM aurigraph_tags WHERE name = @name", ("name", tag)).ExecuteScalar();
            if (other is not null && !moves && Convert.ToInt64(other, CultureInfo.InvariantCulture) != id)
                throw new HistoryException($"Result {other} has the tag `{tag}`. Add --move to give it to result {id}.");
            Command(transaction,
                "INSERT INTO aurigraph_tags VALUES (@name, @id) ON CONFLICT (name) DO UPDATE SET result_id = excluded.result_id",
                ("name", tag), ("id", id)).ExecuteNonQuery();
            transaction.Commit();
            return true;
        });
    }

    /// <inheritdoc/>
    public void Dispose() => _connection.Dispose();

    [GeneratedRegex(@"^(?=.*[A-Za-z_.-])[A-Za-z0-9][A-Za-z0-9_.-]{0,59}\z", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex TagShape();

    private static T Guard<T>(HistoryLocation location, HistoryDatabase database, Func<T> use)
    {
        try
        {
            return use();
        }
        catch (Exception problem) when (problem is DbException or SocketException or TimeoutException or IOException
            or UnauthorizedAccessException)
        {
            throw new HistoryException($"The history {location} cannot be used: {database.Explain(problem)}.", problem);
        }
        catch (Exception problem) when (problem is InvalidDataException or FormatException or InvalidCastException)
        {
            throw new HistoryException($"The history {location} has a damaged row; restore it, or name another with --history.", problem);
        }
    }

    /// <summary>Runs a query, and disposes it. SQLite has no checksums, so a damaged column may hold any value, or none.</summary>
    private static List<T> Rows<T>(DbCommand query, Func<DbDataReader, T> read)
    {
        List<T> rows = [];
        using DbCommand command = query;
        using DbDataReader row = command.ExecuteReader();
        while (row.Read())
        {
            try
            {
                rows.Add(read(row));
            }
            catch (Exception problem) when (problem is ArgumentOutOfRangeException or OverflowException or InvalidOperationException)
            {
                throw new InvalidDataException(problem.Message, problem);
            }
        }
        return rows;
    }

    private T Guard<T>(Func<T> use) => Guard(_location, _database, use);

    private IReadOnlyList<RecordedResult> Read(string sql, params (string Name, object? Value)[] values)
    {
        ILookup<long, string> tags = Tags().ToLookup(t => t.Id, t => t.Name);
        return Rows(Command(null, sql, values), row =>
        {
            double? Number(int column) => row.IsDBNull(column) ? null : row.GetDouble(column);
            var facts = new ResultFacts(row.GetString(2), row.GetString(3), row.GetString(4), row.GetString(5), row.GetString(6),
                row.GetString(7), ulong.Parse(row.GetString(8), CultureInfo.InvariantCulture), row.GetInt32(9), row.GetString(10));
            return new RecordedResult(row.GetInt64(0), DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(1)), facts,
                new KeyFigures(Number(11), Number(12), Number(13), row.GetBoolean(14)), [.. tags[row.GetInt64(0)]]);
        });
    }

    private List<(string Name, long Id)> Tags() =>
    [
        .. Rows(Command(null, "SELECT name, result_id FROM aurigraph_tags"), row => (Name: row.GetString(0), Id: row.GetInt64(1)))
            .OrderBy(t => t.Name, StringComparer.Ordinal),
    ];

    private string Text(string column, long id) => Guard(() =>
        Command(null, $"SELECT {column} FROM aurigraph_documents WHERE result_id = @id", ("id", id)).ExecuteScalar() is byte[] bytes
            ? StoredText.Expand(bytes) : throw new HistoryException($"{_location} has no result {id}."));

    private DbCommand Command(DbTransaction? transaction, string sql, params (string Name, object? Value)[] values)
    {
        DbCommand command = _connection.CreateCommand();
        command.Transaction = transaction;
        command.CommandText = sql;
        foreach ((string name, object? value) in values)
        {
            DbParameter parameter = command.CreateParameter();
            parameter.ParameterName = name;
            parameter.Value = value ?? DBNull.Value;
            command.Parameters.Add(parameter);
        }
        return command;
    }
}
