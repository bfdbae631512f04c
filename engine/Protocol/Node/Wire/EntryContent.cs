namespace Aurigraph.Node.Wire;

/// <summary>The kind of payload of a log entry, stored in the two highest bits of the payload length.</summary>
internal enum EntryContent
{
    Nothing = 0,
    Batch = 1,
    Operation = 2,
    Configuration = 3,
}
