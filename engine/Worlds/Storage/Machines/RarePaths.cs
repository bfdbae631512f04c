namespace Aurigraph.Storage.Machines;

/// <summary>Names of paths through the stores that ordinary runs seldom take. A fuzzer that never takes one cannot find its bugs.</summary>
public static class RarePaths
{
    /// <summary>A new segment begins in the file of an old one.</summary>
    public const string SegmentReused = "segment reused";

    /// <summary>A start finds a last segment whose header was never written.</summary>
    public const string SegmentUnfinished = "unfinished segment dropped";

    /// <summary>A start finds a last write that is incomplete.</summary>
    public const string WriteTorn = "torn write ignored";

    /// <summary>A sync fails while a node starts.</summary>
    public const string StartSyncFailed = "sync failed at a start";

    /// <summary>A start takes the full segments of an archive from its catalog.</summary>
    public const string CatalogUsed = "archive catalog used";

    /// <summary>The retention deletes segments of an archive.</summary>
    public const string ArchiveExpired = "archive expired";

    /// <summary>A start finds the clock well behind the last use of its folder.</summary>
    public const string ClockBehind = "clock behind at a start";

    /// <summary>Entries of another archive fill a gap.</summary>
    public const string GapFilled = "gap filled";

    /// <summary>A node that has data agrees on a newer protocol version.</summary>
    public const string VersionRaised = "protocol version raised";

    /// <summary>A checkpoint amends a whole one with changed accounts.</summary>
    public const string CheckpointAmended = "whole checkpoint amended";

    /// <summary>A call reads a record that its lookup had no room for.</summary>
    public const string RecordReadLate = "record read late";

    /// <summary>All of them.</summary>
    public static IReadOnlyList<string> All { get; } =
    [
        SegmentReused, SegmentUnfinished, WriteTorn, StartSyncFailed, CatalogUsed, ArchiveExpired, ClockBehind, GapFilled, VersionRaised,
        CheckpointAmended, RecordReadLate,
    ];
}
