namespace Aurigraph.Worlds.Journal;

/// <summary>Stores a journal. An added record survives even if the process is killed immediately afterwards.</summary>
public interface IJournalFile
{
    /// <summary>Adds a record.</summary>
    void Add(ReadOnlySpan<byte> record);
}
