using System.Globalization;
using System.Security.Cryptography;
using Aurigraph.Applications;
using Aurigraph.Applications.Records;
using Aurigraph.Experiment;
using Aurigraph.Live.Services;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;
using Npgsql;
using NpgsqlTypes;

namespace Aurigraph.Live.Export;

/// <summary>Reads and writes the tables of the export over one connection. After an exception only disposing is allowed, which rolls back
/// what is open.</summary>
internal sealed class ExportDatabase(NpgsqlConnection connection, PostgresSettings settings) : IAsyncDisposable
{
    /// <summary>Key of the lock under which tables are created.</summary>
    private const long LockKey = 0x4175_7269_4578_706f;

    private const int IdBytes = 16;

    private readonly Service _service = Service.Of(settings);

    /// <summary>The tables of the user's own application; null without one. It is set when the tables are prepared.</summary>
    public ApplicationTables? Application { get; private set; }

    /// <summary>The encoding of the database, by PostgreSQL's name for it.</summary>
    public string Encoding => connection.PostgresParameters["server_encoding"];

    /// <summary>Connects. See <see cref="PostgresLogin.OpenAsync"/> for the errors.</summary>
    public static async Task<ExportDatabase> OpenAsync(PostgresSettings settings, string? password, CancellationToken stop) =>
        new(await PostgresLogin.OpenAsync(settings, password, stop).ConfigureAwait(false), settings);

    /// <summary>Makes sure that a database can take a new ledger. It changes nothing.</summary>
    /// <exception cref="ServiceException">The password file cannot be used, the server refuses, or the database is used or not in
    /// UTF8.</exception>
    /// <exception cref="NpgsqlException">The server does not answer.</exception>
    public static async Task CheckAsync(PostgresSettings settings, LedgerRules rules, CancellationToken stop)
    {
        var server = Service.Of(settings);
        await using ExportDatabase database = await OpenAsync(settings, server.ReadPassword(settings.PasswordFile), stop);
        try
        {
            DatabaseEncoding.Require(database.Encoding, settings);
            const string MayCreate = "SELECT 1 WHERE has_schema_privilege(current_schema(), 'CREATE')";
            if (!await database.HasTablesAsync(stop))
            {
                if (await database.ReadAsync(MayCreate, [], _ => true, stop) is [])
                    throw new ServiceException(server.Says($"lets {settings.User} create no tables; make it the owner of the database"));
            }
            // A run that ended before its first batch leaves tables that the next one can fill.
            else if (await database.ReadCursorAsync(stop) != new ExportCursor(rules))
            {
                throw new ServiceException(server.Says($"holds another ledger in the database {settings.Database}, and each live run "
                    + "is a new one; name an empty database as `live.postgres.database`, or drop this one and create it again"));
            }
        }
        catch (PostgresException failure) when (PostgresLogin.RefusalOf(failure, settings) is { } refusal)
        {
            throw new ServiceException(refusal.Message, failure);
        }
    }

    /// <summary>Creates the tables for a ledger, unless there are some.</summary>
    /// <exception cref="ServiceException">The tables have another layout, or belong to another application. Or there are none, and the
    /// database is not in UTF8.</exception>
    public async Task PrepareAsync(LedgerRules rules, IApplication? application, Genesis? genesis, CancellationToken stop)
    {
        // The session of an exporter whose machine has died must not keep the cursor locked for the hours that TCP would wait.
        await RunAsync("SET idle_in_transaction_session_timeout = '60s'; SET tcp_keepalives_idle = 30; SET tcp_keepalives_interval = 10;"
            + $"SET tcp_keepalives_count = 3; BEGIN ISOLATION LEVEL READ COMMITTED; SELECT pg_advisory_xact_lock({LockKey})", [], stop);
        if (!await HasTablesAsync(stop))
        {
            DatabaseEncoding.Require(Encoding, settings);
            await RunAsync(ExportTables.Create, [], stop);
            await RunAsync("INSERT INTO aurigraph_export VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, NULL)",
                [
                    ExportTables.Layout, rules.Cluster, rules.Accounts.Count, rules.Accounts.InitialBalance, rules.Accounts.HasNonces,
                    rules.TransactionBytes, .. ValuesOf(new ExportCursor(rules)),
                ], stop);
        }
        List<int> layouts = await ReadAsync("SELECT layout FROM aurigraph_export", [], r => r.GetInt32(0), stop);
        if (layouts is [var layout and not ExportTables.Layout])
            throw new ServiceException(_service.Says($"has tables of layout {layout}, but this program writes layout "
                + $"{ExportTables.Layout}; use the release that wrote them, or name an empty database"));
        Application = application is null ? null : new ApplicationTables(connection, _service, application);
        // The tables of another ledger stay as they are. The export refuses them next.
        if (Application is not null && (await ReadCursorAsync(stop)).Rules == rules)
            await Application.PrepareAsync(genesis, rules.Accounts, stop);
        await RunAsync("COMMIT", [], stop);
    }

    /// <summary>Reads the cursor.</summary>
    /// <exception cref="ServiceException">Its table has not exactly one row of this layout.</exception>
    public async Task<ExportCursor> ReadCursorAsync(CancellationToken stop) =>
        await ReadAsync("SELECT cluster, accounts, initial_balance, ordered_nonces, transaction_bytes, log_index, entry, state_hash, "
            + "balances_hash, remembered, resume_at FROM aurigraph_export WHERE layout = $1", [ExportTables.Layout], CursorOf, stop)
        is [var cursor] ? cursor
        : throw new ServiceException(_service.Says("has lost the row of aurigraph_export; restore the database, or name an empty one"));

    /// <summary>Reads, as of one instant, all that the export goes on from.</summary>
    public async Task<(ExportCursor Cursor, List<BatchId> LastBatches, List<Transfer> Remembered)> ReadStartAsync(CancellationToken stop)
    {
        await RunAsync("BEGIN ISOLATION LEVEL REPEATABLE READ", [], stop);
        ExportCursor cursor = await ReadCursorAsync(stop);
        List<BatchId> last = await ReadAsync("SELECT origin, incarnation, sequence FROM aurigraph_origins", [],
            r => new BatchId(OriginOf(r.GetString(0)), r.GetInt64(1), r.GetInt64(2)), stop);
        List<Transfer> remembered = await ReadAsync(
            "SELECT payer, payee, amount, nonce FROM aurigraph_transfers WHERE outcome <> $1 "
            + "ORDER BY log_index DESC, position DESC LIMIT $2", [TransferReplay.Repeated, cursor.Remembered],
            r => new Transfer(r.GetInt64(0), r.GetInt64(1), r.GetInt64(2), (ulong)r.GetDecimal(3)), stop);
        await RunAsync("COMMIT", [], stop);
        if (remembered.Count < cursor.Remembered)
            throw new ServiceException(_service.Says(
                $"has lost some of the last {cursor.Remembered} transfers; restore the database, or name an empty one"));
        remembered.Reverse();
        return (cursor, last, remembered);
    }

    /// <summary>Reads those of the accounts that have a row.</summary>
    public async Task<Dictionary<long, ExportedAccount>> ReadAccountsAsync(long[] accounts, CancellationToken stop) => new(await ReadAsync(
        "SELECT account, balance, nonce_highest, nonce_marks FROM aurigraph_accounts WHERE account = ANY ($1)", [accounts],
        r => KeyValuePair.Create(
            r.GetInt64(0), new ExportedAccount(r.GetInt64(1), new NonceWindow((ulong)r.GetInt64(2), (ulong)r.GetInt64(3)))), stop));

    /// <summary>Writes the rows and the cursor of a round in one transaction.</summary>
    /// <returns>False, with nothing written, if the database is no longer at the round's start.</returns>
    public async Task<bool> WriteAsync(ExportRound round, Dictionary<long, ExportedAccount> accounts, CancellationToken stop)
    {
        await RunAsync("BEGIN ISOLATION LEVEL READ COMMITTED", [], stop);
        // First, so that its lock makes other exporters wait and then find that the cursor has moved.
        int moved = await RunAsync("UPDATE aurigraph_export SET log_index = $1, entry = $2, state_hash = $3, balances_hash = $4, "
            + "remembered = $5 WHERE log_index = $6 AND entry = $7", [.. ValuesOf(round.To), round.From.Index, round.From.Entry], stop);
        if (moved != 1)
        {
            await RunAsync("ROLLBACK", [], stop);
            return false;
        }
        if (round.ResumedAt is { } resumedAt)
        {
            await RunAsync("INSERT INTO aurigraph_gaps VALUES ($1, $2)", [round.From.Index, resumedAt], stop);
            // Deleting millions of rows would exceed the time limit of a command, in every attempt.
            await RunAsync("UPDATE aurigraph_export SET resume_at = NULL; TRUNCATE aurigraph_accounts", [], stop);
        }
        await CopyBatchesAsync(round.Batches, stop);
        await CopyTransfersAsync(round.Batches, stop);
        if (Application is not null)
            await Application.WriteAsync(round, stop);
        await RunAsync("INSERT INTO aurigraph_accounts SELECT * FROM unnest($1, $2, $3, $4) ON CONFLICT (account) DO UPDATE "
            + "SET balance = excluded.balance, nonce_highest = excluded.nonce_highest, nonce_marks = excluded.nonce_marks",
            [
                accounts.Keys.ToArray(), accounts.Values.Select(a => a.Balance).ToArray(),
                accounts.Values.Select(a => (long)a.Nonces.Highest).ToArray(), accounts.Values.Select(a => (long)a.Nonces.Marks).ToArray(),
            ], stop);
        BatchId[] last = [.. round.Batches.Select(b => b.Reference.Id).Reverse().DistinctBy(id => id.Origin)];
        await RunAsync("INSERT INTO aurigraph_origins SELECT * FROM unnest($1, $2, $3) ON CONFLICT (origin) DO UPDATE "
            + "SET incarnation = excluded.incarnation, sequence = excluded.sequence",
            [
                last.Select(id => id.Origin.ToString()).ToArray(), last.Select(id => id.Incarnation).ToArray(),
                last.Select(id => id.Sequence).ToArray(),
            ], stop);
        await RunAsync("COMMIT", [], stop);
        return true;
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private Task<bool> HasTablesAsync(CancellationToken stop) => connection.HasTableAsync("aurigraph_export", stop);

    private async Task CopyBatchesAsync(IReadOnlyList<ExportedBatch> batches, CancellationToken stop)
    {
        await using NpgsqlBinaryImporter copy = await connection.BeginBinaryImportAsync(
            "COPY aurigraph_batches (log_index, term, origin, incarnation, sequence, transactions, digest) FROM STDIN (FORMAT BINARY)",
            stop);
        byte[] digest = new byte[BatchDigest.Size];
        foreach (ExportedBatch batch in batches)
        {
            BatchId id = batch.Reference.Id;
            batch.Reference.Digest.Write(digest);
            await copy.WriteRowAsync(
                stop, batch.Index, batch.Term, id.Origin.ToString(), id.Incarnation, id.Sequence, batch.Outcomes.Length, digest);
        }
        await copy.CompleteAsync(stop);
    }

    private async Task CopyTransfersAsync(IReadOnlyList<ExportedBatch> batches, CancellationToken stop)
    {
        await using NpgsqlBinaryImporter copy = await connection.BeginBinaryImportAsync(
            "COPY aurigraph_transfers (log_index, position, id, payer, payee, amount, nonce, outcome) FROM STDIN (FORMAT BINARY)", stop);
        foreach (ExportedBatch batch in batches)
        {
            for (int i = 0; i < batch.Outcomes.Length; i++)
            {
                Transfer transfer = batch.TransferAt(i);
                await copy.StartRowAsync(stop);
                await copy.WriteAsync(batch.Index, NpgsqlDbType.Bigint, stop);
                await copy.WriteAsync(i, NpgsqlDbType.Integer, stop);
                await copy.WriteAsync(SHA256.HashData(batch.TransactionAt(i).Span)[..IdBytes], NpgsqlDbType.Bytea, stop);
                await copy.WriteAsync(transfer.From, NpgsqlDbType.Bigint, stop);
                await copy.WriteAsync(transfer.To, NpgsqlDbType.Bigint, stop);
                await copy.WriteAsync(transfer.Amount, NpgsqlDbType.Bigint, stop);
                await copy.WriteAsync((decimal)transfer.Nonce, NpgsqlDbType.Numeric, stop);
                await copy.WriteAsync(batch.Outcomes[i], NpgsqlDbType.Text, stop);
            }
        }
        await copy.CompleteAsync(stop);
    }

    private Task<int> RunAsync(string sql, object[] values, CancellationToken stop) => connection.RunAsync(sql, values, stop);

    private Task<List<T>> ReadAsync<T>(string sql, object[] values, Func<NpgsqlDataReader, T> read, CancellationToken stop) =>
        connection.ReadAsync(sql, values, read, stop);

    private NodeId OriginOf(string name) => NodeId.TryParse(name, out NodeId origin) ? origin
        : throw new ServiceException(_service.Says("has a row in aurigraph_origins that names no node; restore the database"));

    private static object[] ValuesOf(ExportCursor cursor) =>
        [cursor.Index, cursor.Entry, Text(cursor.StateHash), Text(cursor.BalancesHash), cursor.Remembered];

    private static object Text(ulong? hash) => hash is { } known ? known.ToString("x16") : DBNull.Value;

    private static ulong? Hash(NpgsqlDataReader row, int column) =>
        row.IsDBNull(column) ? null : ulong.Parse(row.GetString(column), NumberStyles.AllowHexSpecifier);

    private static ExportCursor CursorOf(NpgsqlDataReader row) => new(new LedgerRules(
        row.GetString(0), new AccountSettings(row.GetInt64(1), row.GetInt64(2)) { HasNonces = row.GetBoolean(3) }, row.GetInt32(4)))
    {
        Index = row.GetInt64(5),
        Entry = row.GetString(6),
        StateHash = Hash(row, 7),
        BalancesHash = Hash(row, 8),
        Remembered = row.GetInt32(9),
        ResumeAt = row.IsDBNull(10) ? null : row.GetInt64(10),
    };
}
