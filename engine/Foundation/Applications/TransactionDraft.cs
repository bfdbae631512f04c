using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Text;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Units;

namespace Aurigraph.Applications;

/// <summary>A transaction that an application is making, and the seeded random numbers to make it from. Not thread-safe.</summary>
public sealed class TransactionDraft
{
    private readonly Func<long> _nextAccount;
    private readonly List<int> _writes = [], _reads = [];
    private readonly List<string> _writeKeys = [], _readKeys = [];
    private readonly List<byte> _data = [];
    private int _signer;

    internal TransactionDraft(SeededGenerator draws, Func<long> nextAccount, long accounts) =>
        (Draws, _nextAccount, AccountCount) = (draws, nextAccount, checked((int)accounts));

    /// <summary>The number of accounts: <c>workload.accounts.count</c>. They are numbered from 0.</summary>
    public int AccountCount { get; }

    /// <summary>The number of records that the ledger started with: <c>workload.records.existing</c>. If that is 0 and
    /// <see cref="IApplication.Generate"/> then throws, the load is made with a count of 1,000, although no such record exists.</summary>
    public long RecordCount { get; internal init; }

    /// <summary>The account that will sign the transaction. Unless it is set, it is drawn like <see cref="NextAccount"/>.</summary>
    /// <exception cref="ArgumentException">The account does not exist.</exception>
    public int Signer
    {
        get => _signer;
        set => _signer = (uint)value < (uint)AccountCount ? value
            : throw new ArgumentException($"There is no account {value} among {AccountCount} accounts.", nameof(value));
    }

    /// <summary>The position of the transaction's kind in <see cref="IApplication.Kinds"/>; 0 unless it is set.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is not from 0 to 31.</exception>
    public int Kind
    {
        get;
        set => field = value is >= 0 and < TransactionMix.KindsMax ? value
            : throw new ArgumentOutOfRangeException(nameof(value), value, $"A kind is a number from 0 to {TransactionMix.KindsMax - 1}.");
    }

    internal SeededGenerator Draws { get; }

    /// <summary>Draws for <see cref="NextRecord"/>; null if <see cref="RecordCount"/> is 0.</summary>
    internal Func<long>? RecordDraw { get; init; }

    /// <summary>The records that a mix creates and deletes; null unless it deletes any.</summary>
    internal ExpiringRecords? Expiring { get; set; }

    /// <summary>What has been made so far. The next change of the draft invalidates it.</summary>
    internal Transaction Made => new()
    {
        Kind = Kind,
        Signer = Signer,
        Writes = CollectionsMarshal.AsSpan(_writes),
        Reads = CollectionsMarshal.AsSpan(_reads),
        WriteKeys = CollectionsMarshal.AsSpan(_writeKeys),
        ReadKeys = CollectionsMarshal.AsSpan(_readKeys),
        Data = CollectionsMarshal.AsSpan(_data),
    };

    /// <summary>Draws an account, with the popularity that <c>workload.accounts.skew</c> states.</summary>
    public int NextAccount() => (int)_nextAccount();

    /// <summary>Draws the number of a record that the ledger started with, from 0 up to, but not including, <see cref="RecordCount"/>.
    /// Records have the popularity that <c>workload.accounts.skew</c> states.</summary>
    /// <exception cref="InvalidOperationException"><see cref="RecordCount"/> is 0.</exception>
    public long NextRecord() =>
        RecordDraw?.Invoke() ?? throw new InvalidOperationException("There is no record to draw, as `workload.records.existing` is 0.");

    /// <summary>Draws a number for a new record. It is at least <see cref="RecordCount"/>, and so large that it is unlikely to be drawn
    /// twice.</summary>
    public long NextNewRecord() => RecordCount + Draws.NextInt64(long.MaxValue - RecordCount);

    /// <summary>Draws a number from 0 up to, but not including, a limit.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The limit is not positive.</exception>
    public int NextNumber(int limit) => (int)Draws.NextInt64(limit);

    /// <summary>Names accounts that the transaction may read and change.</summary>
    /// <exception cref="ArgumentException">An account does not exist, or there are more than 128 in all.</exception>
    public void Writes(params ReadOnlySpan<int> accounts) => Name(_writes, accounts);

    /// <summary>Names accounts that the transaction only reads.</summary>
    /// <exception cref="ArgumentException">An account does not exist, or there are more than 128 in all.</exception>
    public void Reads(params ReadOnlySpan<int> accounts) => Name(_reads, accounts);

    /// <summary>Names records that the transaction may read, create, change and delete.</summary>
    /// <exception cref="ArgumentException">A key is not a text of 1 to 256 bytes without NUL, or there are more than 128.</exception>
    public void WriteKeys(params ReadOnlySpan<string> keys) => Name(_writeKeys, keys);

    /// <summary>Names records that the transaction only reads.</summary>
    /// <exception cref="ArgumentException">A key is not a text of 1 to 256 bytes without NUL, or there are more than 128.</exception>
    public void ReadKeys(params ReadOnlySpan<string> keys) => Name(_readKeys, keys);

    /// <summary>Appends a number to the data, as eight bytes in little-endian order.</summary>
    /// <exception cref="ArgumentException">The data would exceed 16 MB.</exception>
    public void Add(long number)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, number);
        Add(bytes);
    }

    /// <summary>Appends bytes to the data.</summary>
    /// <exception cref="ArgumentException">The data would exceed 16 MB.</exception>
    public void Add(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length > CallLimits.BytesMax - _data.Count)
            throw new ArgumentException($"A transaction has at most {CallLimits.BytesMax} bytes of data.", nameof(bytes));
        _data.AddRange(bytes);
    }

    /// <summary>Appends a text to the data, as UTF-8 and without its length.</summary>
    /// <exception cref="ArgumentException">The data would exceed 16 MB.</exception>
    public void AddText(string text) => Add(Encoding.UTF8.GetBytes(text));

    /// <summary>Empties the draft for the next transaction.</summary>
    internal void Begin(long signer)
    {
        (_signer, Kind) = ((int)signer, 0);
        _writes.Clear();
        _reads.Clear();
        _writeKeys.Clear();
        _readKeys.Clear();
        _data.Clear();
    }

    private static void Name(List<string> named, ReadOnlySpan<string> keys)
    {
        foreach (string key in keys)
            RecordKeys.Require(key);
        if (named.Count + keys.Length > RecordLimits.KeysCeiling)
            throw new ArgumentException($"A transaction names at most {RecordLimits.KeysCeiling} keys.", nameof(keys));
        named.AddRange(keys);
    }

    private void Name(List<int> named, ReadOnlySpan<int> accounts)
    {
        if (accounts.IndexOfAnyExceptInRange(0, AccountCount - 1) is >= 0 and int wrong)
            throw new ArgumentException($"There is no account {accounts[wrong]} among {AccountCount} accounts.", nameof(accounts));
        if (named.Count + accounts.Length > CallLimits.AccountsMax)
            throw new ArgumentException($"A transaction has at most {CallLimits.AccountsMax} writes, and as many reads.", nameof(accounts));
        named.AddRange(accounts);
    }
}
