namespace Aurigraph.Storage.Records;

/// <summary>What a record contains. The values are part of the disk format.</summary>
internal enum RecordKind : byte
{
    /// <summary>The first record of a segment: incarnation, hard state and snapshot mark after all earlier records.</summary>
    Base = 1,

    /// <summary>A new incarnation.</summary>
    Incarnation = 2,

    /// <summary>One write of the consensus core, stored completely or not at all: hard state, a snapshot that replaces all entries, and
    /// entries with the bodies they carry.</summary>
    Write = 3,

    /// <summary>A body.</summary>
    Body = 4,

    /// <summary>Removes the entries up to a mark.</summary>
    Compaction = 5,

    /// <summary>Removes a body that no entry refers to.</summary>
    BodyDropped = 6,

    /// <summary>A committed entry with its body, archived by a slim node.</summary>
    Archived = 7,
}
