using Aurigraph.Experiment;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>The export of a real archive to a real PostgreSQL.</summary>
[Trait("Category", "live")]
public sealed class LedgerExportTests(TestPostgres server) : IClassFixture<TestPostgres>, IAsyncLifetime
{
    private const string Outcomes = "SELECT outcome FROM aurigraph_transfers ORDER BY log_index, position";

    private PostgresSettings _database = null!;

    public async Task InitializeAsync() => _database = await server.NewDatabaseAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Requires(Need.Postgres)]
    public async Task Each_transfer_has_the_outcome_that_the_ledger_gives_it_also_after_a_restart()
    {
        await using var archive = new ExportedArchive();
        var first = new Transfer(1, 2, 60, ulong.MaxValue);
        archive.Add(2, 1, first, new Transfer(1, 3, 60, 2), new Transfer(1, 10, 1, 3), new Transfer(1, -5, 1, 4), new Transfer(4, 4, 9, 5));
        await archive.ExportAsync(_database);
        await ReachesAsync(2, archive);
        await archive.ExportAsync(_database);
        archive.Add(3, 1);
        archive.Add(5, 2, first, new Transfer(2, 1, 160, 6));
        archive.JumpTo(2);
        archive.Add(5, 2, first, new Transfer(2, 1, 160, 6));
        archive.Add(6, 3, new Transfer(1, 3, 60, 7));
        await ReachesAsync(6, archive);

        Assert.Equal(["applied", "uncovered", "invalid", "no-transfer", "applied", "repeated", "applied", "applied"],
            await QueryAsync(Outcomes));
        Assert.Equal(["2 business-1 1 5", "5 business-1 2 2", "6 business-1 3 1"],
            await QueryAsync("SELECT log_index, origin, sequence, transactions FROM aurigraph_batches ORDER BY 1"));
        Assert.Equal(["1 140", "2 0", "3 160", "4 100"], await QueryAsync("SELECT account, balance FROM aurigraph_accounts ORDER BY 1"));
        Assert.Empty(archive.Log);
    }

    [Requires(Need.Postgres)]
    public async Task Ordered_nonces_are_remembered_across_a_restart()
    {
        AccountSettings accounts = ExportedArchive.Accounts with { HasNonces = true };
        await using var archive = new ExportedArchive();
        archive.Add(1, 1, new Transfer(1, 2, 1, 100), new Transfer(1, 2, 500, 99));
        await archive.ExportAsync(_database, accounts);
        await ReachesAsync(1, archive);
        await archive.ExportAsync(_database, accounts);
        archive.Add(2, 2, new Transfer(1, 3, 1, 99), new Transfer(1, 3, 1, 36), new Transfer(1, 3, 1, 37), new Transfer(2, 3, 1, 99));
        await ReachesAsync(2, archive);

        Assert.Equal(["applied", "uncovered", "nonce-used", "nonce-too-old", "applied", "applied"], await QueryAsync(Outcomes));
    }

    [Requires(Need.Postgres)]
    public async Task A_restart_remembers_as_many_transfers_as_the_ledger_and_no_more()
    {
        await using var archive = new ExportedArchive();
        Transfer[] many = [.. Enumerable.Range(0, RecentTransfers.Capacity + 1).Select(i => new Transfer(1, 2, 0, (ulong)i))];
        archive.Add(1, 1, [.. many, many[^1]]);
        await archive.ExportAsync(_database);
        await ReachesAsync(1, archive);
        await archive.ExportAsync(_database);
        archive.Add(2, 2, many[1], many[0]);
        await ReachesAsync(2, archive);

        Assert.Equal(["repeated", "repeated", "applied"], (await QueryAsync(Outcomes)).TakeLast(3));
    }

    [Requires(Need.Postgres)]
    public async Task Two_exporters_write_each_row_once()
    {
        await using ExportedArchive one = new(), other = new();
        await one.ExportAsync(_database);
        await other.ExportAsync(_database);
        for (int last = 3_000; last <= 9_000; last += 3_000)
        {
            one.Fill(last - 2_999, last);
            other.Fill(last - 2_999, last);
            await ReachesAsync(last, one);
        }
        await IsWholeAsync(9_000);
    }

    [Requires(Need.Postgres)]
    public async Task A_database_that_is_restored_to_an_earlier_point_is_filled_again()
    {
        await using var archive = new ExportedArchive();
        archive.Fill(1, 500);
        await archive.ExportAsync(_database);
        await ReachesAsync(500, archive);
        await archive.StopAsync();
        await server.QueryAsync("postgres", $"CREATE DATABASE backup TEMPLATE {_database.Database}");
        archive.Fill(501, 1_500);
        await archive.ExportAsync(_database);
        await ReachesAsync(1_500, archive);

        await server.QueryAsync("postgres", $"DROP DATABASE {_database.Database} WITH (FORCE)");
        await server.QueryAsync("postgres", $"ALTER DATABASE backup RENAME TO {_database.Database}");

        await ReachesAsync(1_500, archive);
        await IsWholeAsync(1_500);
    }

    [Requires(Need.Postgres)]
    public async Task An_outage_is_logged_once_shows_as_lag_and_loses_nothing()
    {
        await using var archive = new ExportedArchive();
        archive.Fill(1, 5);
        await archive.ExportAsync(_database);
        await Eventually.HoldsAsync(() => archive.Reading is { IsUp: true, Backlog: 0 }, () => "the export has caught up");
        server.Kill();
        archive.Fill(6, 25);
        await Eventually.HoldsAsync(() => archive.Reading.Errors >= 3, () => "three attempts fail");
        Assert.True(archive.Reading is { IsUp: false, Backlog: 20 });
        await server.StartAsync();
        await archive.SaysAsync("is in use again");

        await IsWholeAsync(25);
        Assert.Equal(2, archive.Log.Count);
        Assert.StartsWith(
            $"slim-1: live.postgres: PostgreSQL at {server.At} does not answer", archive.Log.First(), StringComparison.Ordinal);
    }

    [Requires(Need.Postgres)]
    public async Task Rows_of_another_ledger_or_layout_are_left_alone()
    {
        await using ExportedArchive owner = new(), other = new();
        owner.Fill(1, 5);
        await owner.ExportAsync(_database);
        await ReachesAsync(5, owner);
        await owner.StopAsync();
        other.Incarnation++;
        other.Fill(1, 3);
        await other.ExportAsync(_database);
        await other.SaysAsync("holds entries that this node's archive has not reached");
        other.Fill(4, 9);
        await other.SaysAsync("holds another ledger: its entry 5");
        owner.Fill(6, 9);
        await owner.ExportAsync(_database, new AccountSettings(11, 100));
        await owner.SaysAsync("holds another ledger (cluster net, 10 accounts");
        await QueryAsync("UPDATE aurigraph_export SET layout = 2");
        await owner.ExportAsync(_database);
        await owner.SaysAsync("has tables of layout 2");

        await IsWholeAsync(5);
        Assert.False(owner.Reading.IsUp || other.Reading.IsUp);
    }

    [Requires(Need.Postgres)]
    public async Task A_gap_stops_the_export_until_a_node_with_a_whole_archive_takes_over()
    {
        await using ExportedArchive holed = new(), whole = new();
        holed.Fill(1, 5);
        holed.JumpTo(8);
        holed.Fill(9, 20);
        await holed.ExportAsync(_database);
        await holed.SaysAsync("ends at entry 5, and this node's archive has a gap before entry 9");
        await IsWholeAsync(5);

        whole.Fill(1, 8);
        await whole.ExportAsync(_database);

        await ReachesAsync(20, holed);
        await IsWholeAsync(20);
    }

    [Requires(Need.Postgres)]
    public async Task A_database_that_only_reads_is_not_called_broken()
    {
        await QueryAsync($"ALTER DATABASE {_database.Database} SET default_transaction_read_only = on");
        await using var archive = new ExportedArchive();

        await archive.ExportAsync(_database);

        await archive.SaysAsync("is read-only; name the primary server");
    }

    [Requires(Need.Postgres)]
    public async Task The_export_goes_on_when_a_gap_is_filled()
    {
        await using ExportedArchive holed = new(), whole = new();
        whole.Fill(1, 8);
        holed.Fill(1, 5);
        holed.JumpTo(8);
        holed.Fill(9, 20);
        await holed.ExportAsync(_database);
        await holed.SaysAsync("has a gap before entry 9");

        await holed.FillFromAsync(whole);

        await ReachesAsync(20, holed);
        await IsWholeAsync(20);
    }

    [Requires(Need.Postgres)]
    public async Task A_gap_that_the_numbers_of_batches_hide_is_found_and_may_be_accepted()
    {
        await using var archive = new ExportedArchive();
        archive.Fill(1, 2);
        archive.JumpTo(8);
        archive.Incarnation++;
        archive.Add(9, 1, new Transfer(1, 2, 3, 9));
        await archive.ExportAsync(_database);
        await archive.SaysAsync("`UPDATE aurigraph_export SET resume_at = 9`");

        await QueryAsync("UPDATE aurigraph_export SET resume_at = 9");
        await ReachesAsync(9, archive);
        await archive.ExportAsync(_database);
        archive.Add(10, 2, new Transfer(1, 2, 3, 10));
        await ReachesAsync(10, archive);

        Assert.Equal(["applied", "applied", "unknown", "unknown"], await QueryAsync(Outcomes));
        Assert.Equal(["2 9"], await QueryAsync("SELECT * FROM aurigraph_gaps"));
        Assert.Empty(await QueryAsync("SELECT * FROM aurigraph_accounts"));
    }

    [Requires(Need.Postgres)]
    public async Task The_archive_of_an_earlier_release_is_exported_up_to_a_missing_batch()
    {
        await using var archive = new ExportedArchive { HasLinks = false };
        archive.Fill(1, 5);
        archive.Add(6, 4);
        archive.Fill(9, 10);
        await archive.ExportAsync(_database);

        await archive.SaysAsync("ends at entry 6, and this node's archive has a gap before entry 9");
        await IsWholeAsync(5);
    }

    private Task<List<string>> QueryAsync(string sql) => server.QueryAsync(_database.Database, sql);

    private Task ReachesAsync(long index, ExportedArchive archive) => Eventually.HoldsAsync(
        async () => await server.ExportedAsync(_database.Database) == index,
        () => $"{index} is exported: {string.Join('\n', archive.Log)}");

    /// <summary>The database holds exactly the entries of <see cref="ExportedArchive.Fill"/>, and the ledger's balances.</summary>
    private async Task IsWholeAsync(int last)
    {
        var ledger = new AccountBook(ExportedArchive.Accounts);
        for (int index = 1; index <= last; index++)
            ledger.Apply(new Transfer(index % 10, (index + 1) % 10, index % 7, (ulong)index));
        Assert.Equal(Enumerable.Range(1, last).Select(i => $"{i} {i}"),
            await QueryAsync("SELECT log_index, nonce FROM aurigraph_transfers JOIN aurigraph_batches USING (log_index) ORDER BY 1"));
        Assert.Equal(Enumerable.Range(0, 10).Select(a => $"{ledger.Balance(a)}"), await QueryAsync(
            "SELECT coalesce(balance, 100) FROM generate_series(0, 9) n LEFT JOIN aurigraph_accounts ON account = n ORDER BY n"));
        Assert.Equal([$"{ledger.Hash:x16}"], await QueryAsync("SELECT balances_hash FROM aurigraph_export"));
    }
}
