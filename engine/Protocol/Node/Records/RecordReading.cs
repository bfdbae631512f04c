using Aurigraph.Units;

namespace Aurigraph.Node.Records;

/// <summary>A record as one node has it. Other nodes may be ahead.</summary>
/// <param name="Value">Its value; null if the record does not exist.</param>
/// <param name="Applied">The reading includes all entries up to this one, and may include later ones.</param>
public sealed record RecordReading(ReadOnlyMemory<byte>? Value, LogIndex Applied);

/// <summary>Asks the ledger for a record. The sender bounds how many requests wait.</summary>
/// <param name="Key">A valid key.</param>
/// <param name="Answer">Called once by the ledger's actor; with null while a snapshot replaces the records.</param>
internal sealed record ReadRecord(string Key, Action<RecordReading?> Answer)
{
    /// <summary>Answers with a value that may be null.</summary>
    public void AnswerWith(byte[]? value, LogIndex applied) =>
        Answer(new RecordReading(value is null ? default(ReadOnlyMemory<byte>?) : value, applied));
}

/// <summary>The store has read the record that a client asked for.</summary>
/// <param name="Request">Who asked.</param>
/// <param name="Source">The records that asked the store.</param>
/// <param name="Applied">The last applied entry at that time.</param>
/// <param name="Values">Has the value as its only item.</param>
internal sealed record RecordFetched(ReadRecord Request, LedgerRecords Source, LogIndex Applied, byte[]?[] Values);
