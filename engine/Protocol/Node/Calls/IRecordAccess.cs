namespace Aurigraph.Node.Calls;

/// <summary>The records that the calls of a batch name. Not thread-safe.</summary>
public interface IRecordAccess
{
    /// <summary>The value of such a record; null if it does not exist. Nobody changes the array afterwards.</summary>
    byte[]? Get(string key);

    /// <summary>Replaces the value of such a record, or deletes it with null. Nobody changes the array afterwards.</summary>
    void Put(string key, byte[]? value);
}
