namespace Aurigraph.Node.Calls;

/// <summary>The records that the calls of a batch name. Not thread-safe.</summary>
public interface IRecordAccess
{
    /// <summary>The value of such a record; null if it does not exist. Nobody changes the array afterwards.</summary>
    byte[]? Get(string key);

    /// <summary>Reads a record for which <see cref="Get"/> has returned <see cref="Records.LookupRoom.Unread"/>. Only this call is
    /// thread-safe.</summary>
    byte[]? ReadNow(string key) => throw new NotSupportedException("These records are all in memory.");

    /// <summary>Replaces the value of such a record, or deletes it with null. Nobody changes the array afterwards.</summary>
    void Put(string key, byte[]? value);

    /// <summary>The same for a caller that has already hashed the new record.</summary>
    void Put(string key, byte[]? value, Records.RecordTotals totals) => Put(key, value);
}
