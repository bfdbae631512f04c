using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Applications.Mixes;

/// <summary>The built-in application for a mix with records. A call pays as in <see cref="Payments"/>, reads its records, and gives each
/// record that it writes a new value. That value depends on all records that it has read, so a wrong order of calls changes the state.
/// <para>After the three numbers of a payment, the data has the size of the values and a seed for them. Values do not compress. In a mix
/// that deletes, the upper half of the size says how many of the last written keys the call deletes.</para></summary>
/// <param name="mix">A mix in which some kind has records.</param>
/// <param name="spend">Keeps the calling thread busy for a CPU time; null to spend none.</param>
public sealed class RecordStandIns(TransactionMix mix, Action<Duration>? spend = null) : IApplication
{
    /// <summary>The size of each key, in bytes.</summary>
    public const int KeyBytes = 16;

    private const int DataBytes = Payments.DataBytes + (2 * sizeof(long));
    private const int SizeAt = 3, SeedAt = 4;

    private readonly Payments _payments = new(mix, spend);
    private readonly bool _deletes = mix.Kinds.Any(kind => kind.Records.Deletes > 0);

    /// <summary>The mix that it generates.</summary>
    public TransactionMix Mix => mix;

    /// <summary>Has everything of the mix that decides the state or the result of a call. So nodes refuse the peers and the data folders of
    /// a mix that differs in that.</summary>
    public string Name => string.Create(CultureInfo.InvariantCulture, $"mix-{mix.Kinds.Count}-{KeysMax}-{RecordBytesMax}-{InitialBytes}")
        + (_deletes ? "-deletes" : "");

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds => _payments.Kinds;

    /// <inheritdoc/>
    public bool KeepsTotal => true;

    /// <inheritdoc/>
    public int RecordBytesMax { get; } = mix.Kinds.Max(kind => kind.Records.ValueBytes);

    /// <inheritdoc/>
    public int KeysMax { get; } = (int)mix.Kinds.Max(kind => kind.Records.Named);

    /// <summary>The size of the values that a ledger starts with, in bytes: the mean over the records that the load reads and changes, or
    /// else over those that it creates.</summary>
    public int InitialBytes => MeanBytes(use => use.Reads + use.Changes) ?? MeanBytes(use => use.Creates) ?? RecordBytesMax;

    /// <summary>The bytes of a call of a kind without padding and signature.</summary>
    public static int SizeOf(TransactionKind kind) => CallLimits.SizeOf(kind.Reads + kind.Writes, DataBytes)
        + (kind.Records.Named == 0 ? 0 : (2 * sizeof(ushort)) + ((int)kind.Records.Named * (sizeof(ushort) + KeyBytes)));

    /// <inheritdoc/>
    public void SetUp(InitialState state)
    {
        byte[] value = new byte[InitialBytes];
        for (long number = 0; number < state.RecordCount; number++)
        {
            Fill(value, (ulong)number);
            state.Put(KeyOf(number, state.RecordCount), value);
        }
    }

    /// <inheritdoc/>
    public void Generate(TransactionDraft draft) => Generate(draft, 1 + draft.NextNumber(Payments.AmountMax), minimum: 0);

    /// <inheritdoc cref="Payments.Generate(TransactionDraft, long, long)" path="/summary"/>
    public void Generate(TransactionDraft draft, long amount, long minimum)
    {
        _payments.Generate(draft, amount, minimum);
        RecordUse records = mix.Kinds[draft.Kind].Records;
        if (_deletes)
            (draft.Expiring ??= new ExpiringRecords(draft.RecordCount, draft.Draws)).Begin();
        NameRecords(records, draft);
        draft.Add(records.ValueBytes + ((long)Math.Round(records.Deletes) << 32));
        draft.Add(draft.Draws.NextInt64(long.MaxValue));
    }

    /// <inheritdoc/>
    public bool Execute(Transaction transaction, AccountValues values)
    {
        (long size, int puts) = WritesOf(transaction);
        if (size < 0 || size > RecordBytesMax)
            throw new ArgumentException($"A value has from 0 to {RecordBytesMax} bytes.", nameof(transaction));
        if (!_payments.Execute(transaction, values))
            return false;
        ulong seed = (ulong)transaction.Number(SeedAt);
        foreach (string key in transaction.ReadKeys)
            seed = Mixed(seed, values.Get(key));
        byte[] buffer = ArrayPool<byte>.Shared.Rent((int)size);
        foreach (string key in transaction.WriteKeys[..puts])
        {
            Fill(buffer.AsSpan(0, (int)size), seed = Mixed(seed, values.Get(key)));
            values.Put(key, buffer.AsSpan(0, (int)size));
        }
        ArrayPool<byte>.Shared.Return(buffer);
        foreach (string key in transaction.WriteKeys[puts..])
            values.Delete(key);
        return true;
    }

    /// <inheritdoc/>
    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after)
    {
        (long size, int puts) = WritesOf(transaction);
        string[] deleted = [.. transaction.WriteKeys[puts..]];
        return before.Total == after.Total
            && transaction.WriteKeys.ToArray().All(key => deleted.Contains(key) ? !after.Has(key) : after.Get(key).Length == size);
    }

    /// <summary>Whether a call asks for larger values than its kind has. Its batch could then exceed its room.</summary>
    internal bool Exceeds(in Transaction call) => call.WriteKeys.Length > 0 && call.Data.Length >= DataBytes
        && WritesOf(call).Size > mix.Kinds[call.Kind].Records.ValueBytes;

    /// <summary>Draws the keys of a transaction. A mean number of records is rounded.</summary>
    internal static void NameRecords(RecordUse records, TransactionDraft draft)
    {
        for (int left = (int)Math.Round(records.Changes); left > 0; left--)
            draft.WriteKeys(KeyOf(draft.NextRecord(), draft.RecordCount));
        for (int left = (int)Math.Round(records.Creates); left > 0; left--)
            draft.WriteKeys(KeyOf(draft.Expiring?.NextCreated() ?? draft.NextNewRecord(), draft.RecordCount));
        for (int left = (int)Math.Round(records.Deletes); left > 0; left--)
            draft.WriteKeys(KeyOf(draft.Expiring?.NextDeleted() ?? draft.NextNewRecord(), draft.RecordCount));
        for (int left = (int)Math.Round(records.Reads); left > 0; left--)
            draft.ReadKeys(KeyOf(draft.NextRecord(), draft.RecordCount));
    }

    /// <summary>The first records are spread over all keys, in rising order. So a store takes them quickly, and new records fall between
    /// them, which costs as many merges as hashed keys do.</summary>
    private static string KeyOf(long number, long existing) =>
        (number < existing ? number * (long.MaxValue / existing) : number).ToString("x16", CultureInfo.InvariantCulture);

    private static ulong Mixed(ulong seed, ReadOnlySpan<byte> value)
    {
        Span<byte> start = stackalloc byte[sizeof(ulong)];
        start.Clear();
        value[..Math.Min(value.Length, start.Length)].CopyTo(start);
        return StableHash.Mix(seed, BinaryPrimitives.ReadUInt64LittleEndian(start));
    }

    private static void Fill(Span<byte> value, ulong seed)
    {
        ulong word = StableHash.Mix(StableHash.Empty, seed);
        for (; value.Length >= sizeof(ulong); value = value[sizeof(ulong)..])
            BinaryPrimitives.WriteUInt64LittleEndian(value, word = StableHash.Mix(word, seed));
        for (int i = 0; i < value.Length; i++)
            value[i] = (byte)(~word >> (8 * i));
    }

    /// <summary>The size of a call's values, and how many of its written keys get one.</summary>
    private (long Size, int Puts) WritesOf(in Transaction call)
    {
        (long number, int keys) = (call.Number(SizeAt), call.WriteKeys.Length);
        return _deletes ? ((uint)number, keys - (int)Math.Clamp(number >> 32, 0, keys)) : (number, keys);
    }

    private int? MeanBytes(Func<RecordUse, double> weight) => mix.Mean(kind => weight(kind.Records)) is > 0 and double all
        ? (int)Math.Round(mix.Mean(kind => weight(kind.Records) * kind.Records.ValueBytes) / all) : null;
}
