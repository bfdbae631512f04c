namespace Aurigraph.Storage.Records;

/// <summary>The payload of a stored entry. The values are part of the disk format.</summary>
internal enum PayloadKind : byte
{
    /// <summary>No payload.</summary>
    None = 0,

    /// <summary>A reference to a batch whose body has a record of its own.</summary>
    Reference = 1,

    /// <summary>A reference to a batch whose body is content of the same record.</summary>
    Body = 2,

    /// <summary>An operation on the key-value store.</summary>
    Operation = 3,

    /// <summary>A membership change.</summary>
    Configuration = 4,
}
