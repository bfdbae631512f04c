using Assets;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Experiment;
using Aurigraph.Live.Export;
using Aurigraph.Live.Services;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>The export of the keys that clients choose, to a real PostgreSQL.</summary>
[Trait("Category", "live")]
public sealed class ExportedTextTests(TestPostgres server) : IClassFixture<TestPostgres>, IAsyncLifetime, IAsyncDisposable
{
    private const string Keys = "SELECT key FROM aurigraph_records ORDER BY key";

    private readonly ExportedArchive _archive = new() { Application = new AssetRegistry() };
    private PostgresSettings _database = null!;

    public async Task InitializeAsync() => _database = await server.NewDatabaseAsync();

    public ValueTask DisposeAsync() => _archive.DisposeAsync();

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask();

    [RequiresTheory(Need.Postgres)]
    [InlineData("LATIN1")]
    [InlineData("SQL_ASCII")]
    [InlineData("EUC_JP")]
    public async Task A_database_in_another_encoding_is_refused_before_it_gets_tables(string encoding)
    {
        _database = _database with { Database = $"{_database.Database}_other" };
        await server.QueryAsync("postgres", $"CREATE DATABASE {_database.Database} ENCODING '{encoding}' TEMPLATE template0");
        string refusal = $"in the encoding {encoding}, but the export needs UTF8; create one with `createdb --encoding=UTF8";

        await _archive.ExportAsync(_database);

        await _archive.SaysAsync(refusal);
        Assert.Empty(await QueryAsync("SELECT tablename FROM pg_tables WHERE tablename LIKE 'aurigraph%'"));
        ServiceException ofLiveRun = await Assert.ThrowsAsync<ServiceException>(
            () => ExportDatabase.CheckAsync(_database, new LedgerRules("net", ExportedArchive.Accounts, Transfer.MinSize), default));
        Assert.Contains(refusal, ofLiveRun.Message, StringComparison.Ordinal);
    }

    [Requires(Need.Postgres)]
    public async Task An_export_that_began_in_another_encoding_warns_and_goes_on_until_a_key_does_not_fit()
    {
        _archive.AddCall(1, 1, Creation("first"));
        await ExportAsync(upTo: 1);
        await RelabelAsync("LATIN1");

        _archive.AddCall(2, 2, Creation("second"));
        await ExportAsync(upTo: 2);
        Assert.Contains("so any client can stop the export", Assert.Single(_archive.Log), StringComparison.Ordinal);

        _archive.AddCall(3, 3, Creation("日本"));
        await _archive.SaysAsync("\"LATIN1\"); move its rows to a database in UTF8");

        await RelabelAsync("UTF8");
        await ExportAsync(upTo: 3);
        Assert.Equal(["first", "second", "日本"], await QueryAsync(Keys));
    }

    [Requires(Need.Postgres)]
    public async Task No_key_stops_the_export_even_if_the_keys_of_calls_have_an_index()
    {
        _archive.AddCall(1, 1, Creation("first"));
        await ExportAsync(upTo: 1);
        await QueryAsync("CREATE INDEX ON aurigraph_calls USING gin (write_keys); CREATE INDEX ON aurigraph_calls ((write_keys[1]))");
        // Random characters of four bytes, which PostgreSQL cannot compress.
        var draws = new SeededGenerator(1);
        string Drawn(int count) =>
            string.Concat(Enumerable.Range(0, count).Select(_ => char.ConvertFromUtf32(0x1_0000 + (int)draws.NextInt64(0x10_0000))));
        string[] valid = ["\uFEFF\uFFFF\t\n'\"\\{,}", "NULL", Drawn(64)], invalid = ["", "a\0b", Drawn(65), "x" + Drawn(10_000)];
        byte[] notUtf8 = Creation("~~~~");
        notUtf8[^3] = 0xFF;
        byte[][] calls = [.. valid.Concat(invalid).Select(Creation), notUtf8];

        for (int i = 0; i < calls.Length; i++)
            _archive.AddCall(i + 2, i + 2, calls[i]);
        await ExportAsync(upTo: calls.Length + 1);

        Assert.Equal(valid.Append("first").Order(StringComparer.Ordinal), (await QueryAsync(Keys)).Order(StringComparer.Ordinal));
        Assert.Equal(["applied 4", "invalid 5"],
            await QueryAsync("SELECT outcome, count(*) FROM aurigraph_transfers GROUP BY 1 ORDER BY 1"));
        Assert.Equal(["512"], await QueryAsync("SELECT max(length(write_keys[1])) FROM aurigraph_calls"));
        Assert.Empty(_archive.Log);
    }

    [Requires(Need.Postgres)]
    public async Task An_accepted_gap_empties_the_tables_without_visiting_their_rows()
    {
        _archive.AddCall(1, 1, Creation("first"));
        await ExportAsync(upTo: 1);
        _archive.JumpTo(8);
        _archive.AddCall(9, 9, Creation("later"));
        await QueryAsync("""
            INSERT INTO aurigraph_accounts VALUES (7, 1, 0, 0);
            CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'a row is deleted'; END $$;
            CREATE TRIGGER refuse BEFORE DELETE ON aurigraph_accounts FOR EACH ROW EXECUTE FUNCTION refuse();
            CREATE TRIGGER refuse BEFORE DELETE ON aurigraph_records FOR EACH ROW EXECUTE FUNCTION refuse();
            UPDATE aurigraph_export SET resume_at = 9
            """);

        await ExportAsync(upTo: 9);

        Assert.Empty(await QueryAsync(Keys));
        Assert.Empty(await QueryAsync("SELECT account FROM aurigraph_accounts"));
    }

    private static byte[] Creation(string key)
    {
        var call = new Transaction { Signer = 1, WriteKeys = new[] { key } };
        byte[] bytes = new byte[CallLimits.SizeOf(call)];
        Call.Write(bytes, call, nonce: 1);
        return bytes;
    }

    /// <summary>Changes the encoding of the database, whose text must all be ASCII. A session keeps the encoding that it began with.
    /// </summary>
    private async Task RelabelAsync(string encoding)
    {
        await _archive.StopAsync();
        await server.QueryAsync(
            "postgres", $"UPDATE pg_database SET encoding = pg_char_to_encoding('{encoding}') WHERE datname = '{_database.Database}'");
    }

    private async Task ExportAsync(long upTo)
    {
        await _archive.ExportAsync(_database);
        await Eventually.HoldsAsync(async () => await server.ExportedAsync(_database.Database) == upTo,
            () => $"entry {upTo} is exported: {string.Join('\n', _archive.Log)}");
    }

    private Task<List<string>> QueryAsync(string sql) => server.QueryAsync(_database.Database, sql);
}
