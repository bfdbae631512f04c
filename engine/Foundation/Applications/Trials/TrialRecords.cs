namespace Aurigraph.Applications.Trials;

/// <summary>The application with which <c>fuzz</c> tests how nodes keep records. Each value depends on the one before it, on a record that
/// is only read, and on the log index, so any stale read changes the hash of the state. Records have all sizes from empty to too large, and
/// each change also moves money, so that records and accounts must recover to the same entry.</summary>
internal sealed class TrialRecords : ITrialApplication
{
    /// <summary>Its name in scenarios.</summary>
    public const string OwnName = "trial-records";

    private const int FirstValue = 5_000;

    private enum Kind
    {
        Create,
        Change,
        Delete,
        Read,
        Stray,
    }

    /// <summary>The only instance.</summary>
    public static TrialRecords Instance { get; } = new();

    /// <inheritdoc/>
    public string Name => OwnName;

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["create", "change", "delete", "read", "stray"];

    /// <inheritdoc/>
    public bool KeepsTotal => true;

    /// <inheritdoc/>
    public int RecordBytesMax => 600;

    /// <inheritdoc/>
    public int KeysMax => 3;

    /// <inheritdoc/>
    public void SetUp(InitialState state)
    {
        state.Set(0, 1);
        state.Set(0, FirstValue);
        state.Set(state.AccountCount - 1, FirstValue);
        state.Put(KeyOf(0), "replaced below");
        for (long record = 0; record < state.RecordCount; record++)
            state.Put(KeyOf(record), new byte[record * 37 % RecordBytesMax]);
    }

    /// <inheritdoc/>
    public void Generate(TransactionDraft draft)
    {
        Kind kind = draft.NextNumber(12) switch
        {
            0 => Kind.Stray,
            1 => Kind.Read,
            < 4 => Kind.Delete,
            < 6 => Kind.Create,
            _ => Kind.Change,
        };
        draft.Kind = (int)kind;
        if (kind == Kind.Delete)
            draft.Signer = 0;
        draft.Writes(draft.Signer, draft.NextAccount());
        if (kind != Kind.Read)
            draft.WriteKeys(KeyOf(kind == Kind.Create ? draft.NextNewRecord() : draft.NextRecord()));
        draft.ReadKeys(KeyOf(draft.NextRecord()));
        draft.Add(draft.NextNumber(4) == 0 ? 0 : draft.NextNumber(RecordBytesMax + 50));
    }

    /// <inheritdoc/>
    public bool Execute(Transaction transaction, AccountValues values)
    {
        byte seen = Sum(values.Get(transaction.ReadKeys[0]));
        values.ResultCode = seen;
        if (transaction.Kind == (int)Kind.Read)
            return values.Has(transaction.ReadKeys[0]);
        string key = transaction.WriteKeys[0];
        if (transaction.Kind == (int)Kind.Delete)
        {
            values.Delete(key);
        }
        else
        {
            byte[] value = new byte[Math.Clamp(transaction.Number(0), 0, RecordBytesMax + 1)];
            Array.Fill(value, (byte)(seen + Sum(values.Get(key)) + transaction.LogIndex));
            values.Put(key, value);
        }
        if (transaction.Kind == (int)Kind.Stray)
            values.Delete(transaction.ReadKeys[0]); // It throws unless the key is also among the writes.
        values[transaction.Signer] -= seen;
        values[transaction.Writes[1]] += seen;
        return values[transaction.Signer] >= 0;
    }

    /// <inheritdoc/>
    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) =>
        transaction.Kind != (int)Kind.Delete || !after.Has(transaction.WriteKeys[0]);

    /// <summary>Some keys begin with others, and some have letters of several bytes.</summary>
    private static string KeyOf(long record) => record % 3 == 2 ? $"ключ/{record}" : $"k{record}";

    private static byte Sum(ReadOnlySpan<byte> value) => (byte)(value.IsEmpty ? 0 : value.Length + value[0] + value[^1]);
}
