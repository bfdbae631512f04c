using System.Data.Common;
using Aurigraph.History.Stores;
using Aurigraph.History.Tests.Stores;
using Aurigraph.Runs.Tests;
using Microsoft.Data.Sqlite;

namespace Aurigraph.History.Tests;

/// <summary>The contract of a history, which both databases must keep.</summary>
[Trait("Category", "live")]
public sealed class ResultHistoryTests(PostgresServer server) : IClassFixture<PostgresServer>, IDisposable
{
    private const string Sqlite = "SQLite";
    private static readonly DateTimeOffset At = DateTimeOffset.FromUnixTimeMilliseconds(1_700_000_000_123);

    private readonly ScenarioFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory, InlineData(Sqlite), Postgres]
    public void A_result_is_read_back_exactly_by_a_later_program(string store)
    {
        using var history = ResultHistory.Open(WithOneResult(store), creates: false);
        RecordedResult read = Assert.Single(history.List(10));

        Assert.Equal((1, At), (read.Id, read.At));
        Assert.Equal(Result(), new NewResult(read.Facts, read.Figures, history.DocumentOf(1), history.ScenarioOf(1)));
    }

    [Theory, InlineData(Sqlite), Postgres]
    public void A_list_begins_with_the_newest_and_matches_whole_scenario_names(string store)
    {
        using var history = ResultHistory.Open(New(store), creates: true);
        foreach (string scenario in (string[])["a", "ab", "b, a", "b-a"])
            history.Add(Result(scenario), At);

        Assert.Equal([4, 3], history.List(2).Select(r => r.Id));
        Assert.Equal([3, 1], history.List(10, "a").Select(r => r.Id));
        Assert.All((string[])["A", "%", "_", "' OR 1=1 --"], name => Assert.Empty(history.List(10, name)));
        Assert.Equal(4, history.Get("latest").Id);
    }

    [Theory, InlineData(Sqlite), Postgres]
    public void A_tag_names_one_result_and_moves_only_on_request(string store)
    {
        using var history = ResultHistory.Open(New(store), creates: true);
        history.Tag(history.Add(Result(), At), "before", moves: false);
        history.Tag(history.Add(Result(), At), "V2", moves: false);

        Refused("Add --move", () => history.Tag(2, "before", moves: false));
        Assert.Equal(1, history.Get("before").Id);
        history.Tag(2, "before", moves: true);
        Assert.Equal(["V2", "before"], history.Get("2").Tags);
        Assert.Empty(history.Get("1").Tags);
        Refused("did you mean `before`?", () => history.Get("befor"));
        Assert.All((string[])["", "12", "a b", "a\n", "latest"], tag => Refused("cannot be a tag", () => history.Tag(1, tag, moves: true)));
    }

    [Theory, InlineData(Sqlite), Postgres]
    public async Task Writers_that_start_together_on_a_new_history_lose_nothing(string store)
    {
        HistoryLocation location = New(store);
        location.PatienceSeconds = 120;
        using var start = new Barrier(6);
        await Task.WhenAll(Enumerable.Range(0, 6).Select(writer => Task.Factory.StartNew(() =>
        {
            start.SignalAndWait();
            ResultHistory.Probe(location);
            using var own = ResultHistory.Open(location, creates: true);
            for (int i = 0; i < 5; i++)
                own.Add(Result($"{writer}-{i}"), At);
        }, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        using var history = ResultHistory.Open(location, creates: false);
        Assert.Equal(30, history.List(100).Count);
        Assert.All(history.List(100), r => Assert.Equal($"name: {r.Facts.Scenario}", history.ScenarioOf(r.Id)));
    }

    [Theory, InlineData(Sqlite), Postgres]
    public void Probing_and_reading_create_no_history(string store)
    {
        HistoryLocation location = New(store);
        ResultHistory.Probe(location);

        Refused("no history", () => ResultHistory.Open(location, creates: false));
        Assert.Empty(_folder.Entries);
    }

    [Theory, InlineData(Sqlite), Postgres]
    public void A_history_of_a_newer_version_is_refused_and_not_changed(string store)
    {
        HistoryLocation location = WithOneResult(store);
        Execute(location, "UPDATE aurigraph_history SET version = 2");

        Refused("a newer version", () => ResultHistory.Probe(location));
        Refused("a newer version", () => ResultHistory.Open(location, creates: true));
        Refused("a newer version", () => ResultHistory.Open(location, creates: false));
        Assert.Equal(1L, Execute(location, "SELECT count(*) FROM aurigraph_results"));
    }

    [Theory, InlineData(Sqlite), Postgres]
    public void A_locked_history_can_be_read_and_is_written_only_after_its_release(string store)
    {
        HistoryLocation location = WithOneResult(store);
        location.PatienceSeconds = 1;
        using var history = ResultHistory.Open(location, creates: true);
        var database = HistoryDatabase.For(location);
        using DbConnection other = database.Open(creates: false)!;
        using (database.BeginWrite(other))
        {
            Refused("another program has locked it", () => ResultHistory.Probe(location));
            Refused("another program has locked it", () => history.Add(Result(), At));
            Assert.Single(history.List(10));
        }
        Assert.Equal(2, history.Add(Result(), At));
    }

    [Theory, InlineData(Sqlite), Postgres]
    public void A_write_that_fails_half_way_leaves_no_result(string store)
    {
        HistoryLocation location = WithOneResult(store);
        Execute(location, "DROP TABLE aurigraph_documents");
        using var history = ResultHistory.Open(location, creates: true);

        Refused("aurigraph_documents", () => history.Add(Result(), At));
        Assert.Single(history.List(10));
    }

    [Theory, InlineData(Sqlite), Postgres]
    public void Damaged_rows_are_reported(string store)
    {
        HistoryLocation location = WithOneResult(store);
        Execute(location, "UPDATE aurigraph_results SET seed = 'x'; UPDATE aurigraph_documents SET document = substr(document, 2)");
        using var history = ResultHistory.Open(location, creates: false);

        Refused("damaged row", () => history.List(1));
        Refused("damaged row", () => history.DocumentOf(1));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(8)]
    [InlineData(15)]
    [InlineData(1_000)]
    public void A_document_that_ends_early_is_damaged(int missing)
    {
        HistoryLocation location = WithOneResult(Sqlite);
        Execute(location, $"UPDATE aurigraph_documents SET document = substr(document, 1, max(0, length(document) - {missing}))");
        using var history = ResultHistory.Open(location, creates: false);

        Refused("damaged row", () => history.DocumentOf(1));
    }

    [Theory]
    [InlineData("recorded_at_ms = recorded_at_ms | (1 << 50)")]
    [InlineData("exit_code = 1 << 40")]
    [InlineData("seed = '-1'")]
    public void A_column_with_an_impossible_value_is_damaged(string change)
    {
        HistoryLocation location = WithOneResult(Sqlite);
        Execute(location, $"UPDATE aurigraph_results SET {change}");
        using var history = ResultHistory.Open(location, creates: false);

        Refused("damaged row", () => history.List(1));
    }

    [Fact]
    public void No_room_for_the_index_of_the_log_is_a_full_disk() => Assert.StartsWith("the disk is full",
        HistoryDatabase.For(New(Sqlite)).Explain(new SqliteException("disk I/O error", 10, 4_874)), StringComparison.Ordinal);

    [Theory, InlineData(Sqlite)]
    public void The_file_of_another_program_is_refused_and_keeps_every_byte(string store)
    {
        HistoryLocation location = New(store);
        Execute(location, "CREATE TABLE customers (name TEXT)");
        byte[] before = File.ReadAllBytes(location.File!);

        Refused("another program", () => ResultHistory.Probe(location));
        Refused("another program", () => ResultHistory.Open(location, creates: true));
        Assert.Equal(before, File.ReadAllBytes(location.File!));
    }

    [Theory, Postgres]
    public void A_wrong_password_database_or_role_is_named_without_the_password(string store)
    {
        string right = New(store).Connection!;

        Assert.DoesNotContain("guessed",
            Refused("password", () => ResultHistory.Probe(HistoryLocation.Parse($"{right};Password=guessed"))));
        Refused("no such database", () => ResultHistory.Probe(HistoryLocation.Parse($"{right};Database=missing")));
        Refused("permission CREATE", () => ResultHistory.Probe(HistoryLocation.Parse($"{right};Options=-c role=pg_read_all_data")));
    }

    private static NewResult Result(string scenario = "small") => new(
        new ResultFacts("run", scenario, "hash", "simulation", "0.1.0", "build", ulong.MaxValue, 3, "it's größer"),
        new KeyFigures(0.1 + 0.2, 1e-9, null), "{ \"unit\": \"µs\" }", $"name: {scenario}");

    private static string Refused(string cause, Action use)
    {
        string message = Assert.Throws<HistoryException>(use).Message;
        Assert.Contains(cause, message);
        return message;
    }

    private static object? Execute(HistoryLocation location, string sql)
    {
        using DbConnection connection = HistoryDatabase.For(location).Open(creates: true)!;
        using DbCommand command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteScalar();
    }

    private HistoryLocation New(string store) => HistoryLocation.Parse(store == Sqlite ? _folder["delay=5ms/h.db"] : server.NewSchema());

    private HistoryLocation WithOneResult(string store)
    {
        HistoryLocation location = New(store);
        using var history = ResultHistory.Open(location, creates: true);
        history.Add(Result(), At);
        return location;
    }
}
