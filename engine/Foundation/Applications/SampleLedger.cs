using Aurigraph.Applications.Records;

namespace Aurigraph.Applications;

/// <summary>A ledger in memory, on which tools execute a sample of an application's load without any node. Not thread-safe.</summary>
internal sealed class SampleLedger : IStateWriter
{
    /// <summary>See <see cref="IApplication"/>.</summary>
    private const long InitialValue = 1_000_000;

    private const long RecordBytesMax = 256_000_000;

    private readonly Dictionary<int, long> _accounts = [];
    private readonly Dictionary<string, byte[]> _records = new(StringComparer.Ordinal);
    private long _writtenBytes;

    /// <summary>Whether so many bytes of records were written that the sample should end.</summary>
    public bool IsFull => _writtenBytes > RecordBytesMax;

    /// <inheritdoc/>
    public void SetAccount(int account, long value) => _accounts[account] = value;

    /// <inheritdoc/>
    public void PutRecord(string key, ReadOnlySpan<byte> value) => _records[key] = value.ToArray();

    /// <summary>The values of a call's accounts: first its writes, then its reads.</summary>
    public long[] AccountsOf(CopiedCall call) =>
        [.. call.Writes.Concat(call.Reads).Select(account => _accounts.GetValueOrDefault(account, InitialValue))];

    /// <summary>The same for its records, with null for one that does not exist.</summary>
    public byte[]?[] RecordsOf(CopiedCall call) => [.. call.WriteKeys.Concat(call.ReadKeys).Select(key => _records.GetValueOrDefault(key))];

    /// <summary>Executes a call, and returns whether it took effect. The values then say what it did.</summary>
    public bool Run(IApplication application, CopiedCall call, AccountValues values)
    {
        AccountsOf(call).CopyTo(values.Open(call.Transaction));
        RecordsOf(call).CopyTo(values.Records);
        if (!values.Run(application, call.Transaction))
            return false;
        foreach (int account in call.Writes)
            _accounts[account] = values[account];
        foreach ((string key, byte[]? value) in values.ChangedRecords)
        {
            _writtenBytes += value?.Length ?? 0;
            if (value is null)
                _records.Remove(key);
            else
                _records[key] = value;
        }
        return true;
    }
}
