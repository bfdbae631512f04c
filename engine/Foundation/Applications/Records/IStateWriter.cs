namespace Aurigraph.Applications.Records;

/// <summary>Takes the state that a ledger starts with. An account or a key may come several times, and the last value counts.</summary>
public interface IStateWriter
{
    /// <summary>Sets an account that exists.</summary>
    void SetAccount(int account, long value);

    /// <summary>Stores a record with a valid key. The value is valid only during the call.</summary>
    void PutRecord(string key, ReadOnlySpan<byte> value);
}
