using Aurigraph.Applications.Records;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Npgsql;

namespace Aurigraph.Live.Export;

/// <summary>Writes the state that an application sets up to the export's tables, in bounded memory and within the open transaction. It
/// blocks, because the set-up is not asynchronous.</summary>
internal sealed class ExportedGenesis : IStateWriter
{
    private const int BytesPerStatement = 2_000_000, BytesPerRow = 100;

    private readonly NpgsqlConnection _connection;
    private readonly CancellationToken _stop;
    private readonly Dictionary<long, long> _accounts = [];
    private readonly Dictionary<string, byte[]> _records = new(StringComparer.Ordinal);
    private long _bytes;

    private ExportedGenesis(NpgsqlConnection connection, CancellationToken stop) => (_connection, _stop) = (connection, stop);

    /// <summary>Runs the set-up, and returns the hash of the balances and records.</summary>
    public static ulong Write(NpgsqlConnection connection, Genesis genesis, AccountSettings accounts, CancellationToken stop)
    {
        var writer = new ExportedGenesis(connection, stop);
        genesis.WriteTo(writer);
        writer.Flush();
        ulong balances = writer.Sum(
            "SELECT account, balance FROM aurigraph_accounts", row => BalanceHash.Of(accounts, row.GetInt64(0), row.GetInt64(1)));
        return balances + writer.Sum("SELECT key, value FROM aurigraph_records", r => RecordTotals.Of(r.GetString(0), (byte[])r[1]).Hash);
    }

    /// <inheritdoc/>
    public void SetAccount(int account, long value)
    {
        _accounts[account] = value;
        Count(0);
    }

    /// <inheritdoc/>
    public void PutRecord(string key, ReadOnlySpan<byte> value)
    {
        _records[key] = value.ToArray();
        Count(key.Length + value.Length);
    }

    private void Count(int bytes)
    {
        _bytes += BytesPerRow + bytes;
        if (_bytes >= BytesPerStatement)
            Flush();
    }

    private void Flush()
    {
        _stop.ThrowIfCancellationRequested();
        Run("INSERT INTO aurigraph_accounts SELECT *, 0, 0 FROM unnest($1, $2) "
            + "ON CONFLICT (account) DO UPDATE SET balance = excluded.balance", _accounts.Keys.ToArray(), _accounts.Values.ToArray());
        Run(ExportTables.PutRecords, _records.Keys.ToArray(), _records.Values.ToArray());
        _accounts.Clear();
        _records.Clear();
        _bytes = 0;
    }

    private void Run(string sql, params object[] values)
    {
        using NpgsqlCommand command = ExportCommands.Of(_connection, sql, values);
        command.ExecuteNonQuery();
    }

    private ulong Sum(string sql, Func<NpgsqlDataReader, ulong> hashOf)
    {
        using NpgsqlCommand command = ExportCommands.Of(_connection, sql, []);
        using NpgsqlDataReader rows = command.ExecuteReader();
        ulong sum = 0;
        while (rows.Read())
        {
            _stop.ThrowIfCancellationRequested();
            sum += hashOf(rows);
        }
        return sum;
    }
}
