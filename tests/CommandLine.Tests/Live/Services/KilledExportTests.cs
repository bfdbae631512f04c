using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Aurigraph.CommandLine.Tests.Running;
using Aurigraph.Experiment;
using Aurigraph.Node.Operations;
using Aurigraph.Storage.Audits;
using Aurigraph.Units;
using Xunit.Abstractions;
using static Aurigraph.CommandLine.Tests.Live.Services.ServedNetwork;

namespace Aurigraph.CommandLine.Tests.Live.Services;

/// <summary>PostgreSQL and the exporting node are killed in turn under load. AURIGRAPH_EXPORT_KILLS sets how often each (default
/// 3).</summary>
[Trait("Category", "live")]
[Collection(LiveCollection.Name)]
public sealed class KilledExportTests(ITestOutputHelper output)
{
    private static readonly NodeId Slim = NodeId.Slim(1);

    [Requires(Need.Postgres)]
    public async Task The_rows_equal_the_ledger_after_kills_of_both_sides()
    {
        int kills = int.TryParse(Environment.GetEnvironmentVariable("AURIGRAPH_EXPORT_KILLS"), out int set) ? set : 3;
        using var server = new TestPostgres();
        PostgresSettings database = await server.NewDatabaseAsync();
        await using var network = new ServedNetwork(SettingOf(database));
        await network.StartAsync();
        using var enough = new CancellationTokenSource();
        ConcurrentQueue<string> accepted = new();
        Task load = LoadAsync(network, accepted, enough.Token);
        SeededGenerator draws = new SeededGenerator(1).Derive("kills");
        for (int round = 0; round < kills; round++)
        {
            using CommandProcess slim = network.StartProcess(Slim);
            await UnderWayAsync();
            server.Kill();
            await server.StartAsync();
            await UnderWayAsync();
            await slim.SignalAsync("KILL");
            Assert.DoesNotContain(server.Password, (await slim.EndAsync()).Error, StringComparison.Ordinal);
        }
        await enough.CancelAsync();
        await load;

        using CommandProcess last = network.StartProcess(Slim);
        RunningNodes nodes = network.Nodes;
        await nodes.UntilAsync(async () => await nodes.SumAsync("aurigraph_transactions_committed_total", First, Second) == accepted.Count,
            "all transfers are final");
        JsonNode ledger = await nodes.GetAsync(Validator, "/api/v11/state/hash");
        await Eventually.HoldsAsync(
            async () => (await QueryAsync("SELECT state_hash FROM aurigraph_export"))[0] == $"{ledger["stateHash"]}",
            () => "the export reaches the validator's hash");

        Assert.Equal(accepted.Order(), (await QueryAsync("SELECT encode(id, 'hex') FROM aurigraph_transfers")).Order());
        Assert.Equal([$"{ledger["balancesHash"]} {ledger["transactionsApplied"]}"], await QueryAsync(
            "SELECT balances_hash, (SELECT count(*) FROM aurigraph_transfers WHERE outcome <> 'repeated') FROM aurigraph_export"));
        Assert.Empty(await QueryAsync("""
            SELECT account FROM aurigraph_accounts FULL JOIN (
                SELECT account, 1000000 + sum(change) AS total FROM aurigraph_transfers,
                LATERAL (VALUES (payer, -amount), (payee, amount)) side (account, change) WHERE outcome = 'applied' GROUP BY account
            ) sums USING (account) WHERE balance IS DISTINCT FROM total
            """));
        Assert.Equal(["applied", "repeated", "uncovered"], await QueryAsync("SELECT DISTINCT outcome FROM aurigraph_transfers ORDER BY 1"));
        await network.AnswersAsync(Slim);
        await nodes.UntilAsync(async () => await nodes.SumAsync("aurigraph_service_up", Slim) == 1, "the metrics show the export");
        await last.SignalAsync("TERM");
        (await last.EndAsync()).Exits(ExitCode.Done);
        using var stopped = StoppedNode.Open(nodes.FolderOf(Slim), TimeProvider.System);
        // The one operation is the switch to ledger version 3.
        IEnumerable<CommittedEntry> batches = stopped.Archived().Where(c => c.Entry.Payload is not OperationPayload);
        string[] archived = [.. batches.Select(c => c.Body!.Reference).Select(r => $"{r.Id} {r.Count}").Distinct()];
        Assert.Equal(archived, await QueryAsync(
            "SELECT concat_ws('/', origin, incarnation, sequence), transactions FROM aurigraph_batches ORDER BY log_index"));
        output.WriteLine($"{kills} kills of each side: {accepted.Count} transfers in {archived.Length} batches, each in one row.");

        Task<List<string>> QueryAsync(string sql) => server.QueryAsync(database.Database, sql);

        // Returns at some instant while rows arrive.
        async Task UnderWayAsync()
        {
            long before = await server.ExportedAsync(database.Database);
            await Eventually.HoldsAsync(async () => await server.ExportedAsync(database.Database) > before, () => "the export goes on");
            long due = accepted.Count + draws.NextInt64(100);
            await Eventually.HoldsAsync(() => accepted.Count >= due, () => $"the load goes on: {load.Exception}");
        }
    }

    /// <summary>Submits up to 400 transfers a second. Some exceed their payer's balance, and some go to both nodes.</summary>
    private static async Task LoadAsync(ServedNetwork network, ConcurrentQueue<string> accepted, CancellationToken enough)
    {
        SeededGenerator draws = new SeededGenerator(1).Derive("load");
        using PeriodicTimer pace = new(TimeSpan.FromMilliseconds(20));
        for (long nonce = 0; !enough.IsCancellationRequested; await pace.WaitForNextTickAsync(CancellationToken.None))
        {
            List<Task<string?>> sent = [];
            for (int i = 0; i < 7; i++)
            {
                (long from, long to, long amount) = (draws.NextInt64(50), 50 - draws.NextInt64(50), 1 + draws.NextInt64(900_000));
                sent.Add(network.SubmitAsync(i % 2 == 0 ? First : Second, from, to, amount, ++nonce));
                if (i == 0)
                    sent.Add(network.SubmitAsync(Second, from, to, amount, nonce));
            }
            foreach (string id in (await Task.WhenAll(sent)).OfType<string>())
                accepted.Enqueue(id);
        }
    }
}
