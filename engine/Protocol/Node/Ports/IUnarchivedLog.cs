using Akka.Actor;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>The entries that a validator keeps on disk for archives after its log has been compacted. They take no memory, and a start
/// does not read them. Requests take effect in order with the writes of the log.</summary>
public interface IUnarchivedLog
{
    /// <summary>The size of the disk in bytes; <see cref="long.MaxValue"/> if it never fills.</summary>
    long DiskBytes { get; }

    /// <summary>What is kept, after the requests that have taken effect. Thread-safe.</summary>
    UnarchivedExtent Extent { get; }

    /// <summary>Keeps durable entries of the log, with their bodies. Call it before they are compacted. A crash never leaves that
    /// compaction without them.</summary>
    /// <param name="first">The first entry.</param>
    /// <param name="links">The ledger's hashes around each entry, which also say how many there are.</param>
    void Keep(LogIndex first, IReadOnlyList<ArchivePart.Link> links);

    /// <summary>Deletes the oldest entries. A store deletes them in groups, and only so many at a time, so call this again while the
    /// <see cref="Extent"/> is not empty.</summary>
    /// <param name="upTo">The entries up to this one are no longer needed.</param>
    /// <param name="bytes">Later entries go too, until about so many bytes are freed.</param>
    void Release(LogIndex upTo, long bytes);

    /// <summary>Reads consecutive entries with their bodies, from those that are kept or else from the log. They begin with the first
    /// one in the range that can be read.</summary>
    /// <param name="first">The first index of the range.</param>
    /// <param name="last">Its last index, which must be committed and durable.</param>
    /// <param name="bytesMax">The entries have at most this many bytes in an <see cref="ArchivePart"/>, unless there is only one.</param>
    /// <param name="replyTo">Receives the result.</param>
    /// <param name="completion">Makes the result message.</param>
    void Read(LogIndex first, LogIndex last, long bytesMax, IActorRef replyTo, Func<UnarchivedEntries, object> completion);
}

/// <summary>What an <see cref="IUnarchivedLog"/> keeps. The entries that a snapshot has skipped are missing within it.</summary>
/// <param name="First">The first entry. Once all are deleted, it follows the last.</param>
/// <param name="Last">The last entry.</param>
/// <param name="Bytes">About how much of the disk they take beside the log.</param>
public sealed record UnarchivedExtent(LogIndex First, LogIndex Last, long Bytes)
{
    /// <summary>The extent of a store that has kept nothing.</summary>
    public static UnarchivedExtent None { get; } = new(LogIndex.Zero.Next, LogIndex.Zero, 0);

    /// <summary>Whether no entry is kept.</summary>
    public bool IsEmpty => First > Last;
}

/// <summary>Consecutive entries that an <see cref="IUnarchivedLog"/> has read.</summary>
/// <param name="Entries">The entries with their bodies; none if the range has none.</param>
/// <param name="Links">One for each entry. Those of entries that are still in the log are not known.</param>
/// <param name="Damage">Why earlier entries of the range could not be read; null if nothing is damaged.</param>
public sealed record UnarchivedEntries(IReadOnlyList<LogEntry> Entries, IReadOnlyList<ArchivePart.Link> Links, string? Damage = null);
