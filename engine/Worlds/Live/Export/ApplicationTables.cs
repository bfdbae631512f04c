using Aurigraph.Applications;
using Aurigraph.Applications.Records;
using Aurigraph.Live.Services;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Npgsql;

namespace Aurigraph.Live.Export;

/// <summary>Reads and writes the tables that only a ledger with the user's own application has. It works within the transactions of an
/// <see cref="ExportDatabase"/>.</summary>
internal sealed class ApplicationTables(NpgsqlConnection connection, Service service, IApplication application)
{
    /// <summary>Creates the tables unless they exist, and records the version. A new ledger also gets its initial state.</summary>
    /// <exception cref="ServiceException">The tables belong to another application, or have another layout.</exception>
    public async Task PrepareAsync(Genesis? genesis, AccountSettings accounts, CancellationToken stop)
    {
        if (!await connection.HasTableAsync("aurigraph_application", stop))
            await CreateAsync(genesis, accounts, stop);
        int own = await connection.RunAsync("UPDATE aurigraph_application SET version = $1 WHERE name = $2 AND layout = $3",
            [application.Version, application.Name, ExportTables.ApplicationLayout], stop);
        if (own != 1)
            throw new ServiceException(service.Says($"has tables of another application than {application.Name}, or of a newer release; "
                + "name an empty database"));
    }

    /// <summary>Reads the records with these keys. A key without a row is left out. Records beyond the room of a batch get
    /// <see cref="LookupRoom.Unread"/> as their value.</summary>
    public async Task<Dictionary<string, byte[]>> ReadRecordsAsync(string[] keys, CancellationToken stop) => keys.Length == 0 ? [] : new(
        await connection.ReadAsync(
            "SELECT key, CASE WHEN sum(octet_length(value)) OVER (ORDER BY key) <= $2 THEN value END "
                + "FROM aurigraph_records WHERE key = ANY ($1)", [keys, (long)RecordLimits.BatchBytesMax],
            row => KeyValuePair.Create(row.GetString(0), row[1] as byte[] ?? LookupRoom.Unread), stop), StringComparer.Ordinal);

    /// <summary>Writes the calls of a round, and the records that they have changed.</summary>
    public async Task WriteAsync(ExportRound round, CancellationToken stop)
    {
        if (round.ResumedAt is not null)
            await connection.RunAsync("TRUNCATE aurigraph_records", [], stop);
        await CopyCallsAsync(round.Batches, stop);
        if (round.Records.Count == 0)
            return;
        string[] deleted = [.. round.Records.Where(record => record.Value is null).Select(record => record.Key)];
        string[] kept = [.. round.Records.Keys.Except(deleted, StringComparer.Ordinal)];
        await connection.RunAsync("DELETE FROM aurigraph_records WHERE key = ANY ($1)", [deleted], stop);
        await connection.RunAsync(ExportTables.PutRecords, [kept, Array.ConvertAll(kept, key => round.Records[key]!)], stop);
    }

    /// <summary>A database that an earlier release has filled has no rows for its calls so far.</summary>
    private async Task CreateAsync(Genesis? genesis, AccountSettings accounts, CancellationToken stop)
    {
        await connection.RunAsync(ExportTables.CreateForApplication, [], stop);
        List<long> exported = await connection.ReadAsync("SELECT log_index FROM aurigraph_export FOR UPDATE", [], r => r.GetInt64(0), stop);
        await connection.RunAsync("INSERT INTO aurigraph_application VALUES ($1, $2, $3, $4)",
            [ExportTables.ApplicationLayout, application.Name, application.Version, exported.FirstOrDefault()], stop);
        if (genesis is null || exported is not [0])
            return;
        ulong hash = await Task.Run(() => ExportedGenesis.Write(connection, genesis, accounts, stop), stop);
        await connection.RunAsync("UPDATE aurigraph_export SET balances_hash = $1", [hash.ToString("x16")], stop);
    }

    private async Task CopyCallsAsync(IReadOnlyList<ExportedBatch> batches, CancellationToken stop)
    {
        IReadOnlyList<string> kinds = application.Kinds;
        await using NpgsqlBinaryImporter copy = await connection.BeginBinaryImportAsync(
            "COPY aurigraph_calls (log_index, position, kind, writes, reads, write_keys, read_keys, data, numbers, result_code) "
            + "FROM STDIN (FORMAT BINARY)", stop);
        foreach (ExportedBatch batch in batches)
        {
            for (int i = 0; i < batch.Outcomes.Length; i++)
            {
                if (ExportedCall.ColumnsOf(batch.TransactionAt(i).Span, kinds) is { } columns)
                    await copy.WriteRowAsync(stop, [batch.Index, i, .. columns, batch.ResultCodes[i]]);
            }
        }
        await copy.CompleteAsync(stop);
    }
}
