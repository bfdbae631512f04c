using System.Runtime.ExceptionServices;
using System.Text;
using Aurigraph.Applications.Records;

namespace Aurigraph.Applications;

// The records of the open transaction. A value is never changed in place, so the ledger can share its arrays with any number of calls.
public sealed partial class AccountValues
{
    // As with accounts, the writes come first, and a key that is named twice has its value at its first place.
    private readonly string[] _keys = new string[2 * RecordLimits.KeysCeiling];
    private readonly byte[]?[] _records = new byte[]?[2 * RecordLimits.KeysCeiling];
    private readonly bool[] _isChanged = new bool[RecordLimits.KeysCeiling];
    private RecordLimits _limits;
    private int _kindBytesMax;
    private int _writtenKeys;
    private int _keyCount;

    // Only one record that was not looked up is kept at a time, because a transaction may name more of them than fit into memory.
    private (int Place, byte[]? Value) _readLast = (-1, null);
    private ExceptionDispatchInfo? _readFailure;

    /// <summary>Stands for a record that was not looked up, in <see cref="Records"/>.</summary>
    internal static byte[] Unread { get; } = [0];

    /// <summary>Reads such a record; null if there are none.</summary>
    internal Func<string, byte[]?>? ReadNow { get; set; }

    /// <summary>The keys of the open transaction: first its writes, then its reads.</summary>
    internal ReadOnlySpan<string> Keys => _keys.AsSpan(0, _keyCount);

    /// <summary>Their values, with null for a record that does not exist. The caller of <see cref="Open"/> fills them in.</summary>
    internal Span<byte[]?> Records => _records.AsSpan(0, _keyCount);

    /// <summary>The records that the transaction has put or deleted, each once, with null for a deletion.</summary>
    internal IEnumerable<(string Key, byte[]? Value)> ChangedRecords => _writtenKeys == 0 ? []
        : Enumerable.Range(0, _writtenKeys).Where(place => _isChanged[place]).Select(place => (_keys[place], _records[place]));

    /// <summary>Whether a record exists.</summary>
    /// <exception cref="InvalidOperationException">The transaction does not name the key.</exception>
    public bool Has(string key) => ValueAt(PlaceOf(key, _keyCount)) is not null;

    /// <summary>The value of a record; empty if the record does not exist.</summary>
    /// <exception cref="InvalidOperationException">The transaction does not name the key.</exception>
    public ReadOnlySpan<byte> Get(string key) => ValueAt(PlaceOf(key, _keyCount));

    /// <summary>The value of a record, read as UTF-8; null if the record does not exist.</summary>
    /// <exception cref="InvalidOperationException">The transaction does not name the key.</exception>
    public string? GetText(string key) => ValueAt(PlaceOf(key, _keyCount)) is { } value ? Encoding.UTF8.GetString(value) : null;

    /// <summary>Creates a record, or replaces its value. The value is copied, and may be empty.</summary>
    /// <exception cref="InvalidOperationException">The transaction does not name the key among its writes, or the value exceeds
    /// <see cref="IApplication.RecordBytesMaxOf"/>.</exception>
    public void Put(string key, ReadOnlySpan<byte> value)
    {
        int place = PlaceOf(key, _writtenKeys);
        if (_limits.ProblemOf(key, value.Length) is { } problem)
            throw Fail(problem);
        if (value.Length > _kindBytesMax)
        {
            throw Fail($"The value of {RecordKeys.Quoted(key)} has {value.Length} bytes, but {nameof(IApplication.RecordBytesMaxOf)} "
                + $"allows this kind {_kindBytesMax}.");
        }
        (_records[place], _isChanged[place]) = (value.ToArray(), true);
    }

    /// <summary>The same for a text, which is stored as UTF-8.</summary>
    /// <inheritdoc cref="Put(string, ReadOnlySpan{byte})" path="/exception"/>
    public void Put(string key, string text) => Put(key, Encoding.UTF8.GetBytes(text));

    /// <summary>Deletes a record, if it exists.</summary>
    /// <exception cref="InvalidOperationException">The transaction does not name the key among its writes.</exception>
    public void Delete(string key)
    {
        int place = PlaceOf(key, _writtenKeys);
        (_records[place], _isChanged[place]) = (null, true);
    }

    private void OpenRecords(scoped in Transaction transaction)
    {
        if (_keyCount == 0 && transaction.KeyCount == 0)
            return;
        Records.Clear();
        _readLast = (-1, null);
        (_writtenKeys, _keyCount) = (transaction.WriteKeys.Length, transaction.KeyCount);
        transaction.WriteKeys.CopyTo(_keys);
        transaction.ReadKeys.CopyTo(_keys.AsSpan(_writtenKeys));
        _isChanged.AsSpan(0, _writtenKeys).Clear();
    }

    private byte[]? ValueAt(int place)
    {
        if (_records[place] != Unread)
            return _records[place];
        try
        {
            _readLast = _readLast.Place == place ? _readLast : (place, ReadNow!(_keys[place]));
            return _readLast.Value;
        }
        catch (Exception failure)
        {
            _readFailure = ExceptionDispatchInfo.Capture(failure);
            throw;
        }
    }

    /// <summary>A disk fails on one node alone, so its failure must stop that node even if the application has caught it.</summary>
    internal void ThrowIfReadFailed() => _readFailure?.Throw();

    private void RequireValidKeys(IApplication application, scoped in Transaction transaction)
    {
        if (_keyCount == 0)
            return;
        _limits = RecordLimits.Of(application);
        if (_limits.ProblemOf(transaction) is { } problem)
            throw Fail(problem);
        _kindBytesMax = application.RecordBytesMaxOf(transaction.Kind);
    }

    private int PlaceOf(string key, int among) => Array.IndexOf(_keys, key, 0, among) is >= 0 and int place ? place
        : throw Fail($"The transaction does not name the key {RecordKeys.Quoted(key)}{(among < _keyCount ? " among its writes" : "")}.");
}
