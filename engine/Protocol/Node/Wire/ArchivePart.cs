using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Wire;

/// <summary>The answer to an <see cref="ArchiveRequest"/>. It has no entries if the sender's archive does not lead up to the end of the
/// gap. From protocol version 5 on.</summary>
/// <param name="request">The request.</param>
/// <param name="entries">Batches with their bodies, and operations, with rising indexes.</param>
/// <param name="links">One for each entry.</param>
public sealed class ArchivePart(ArchiveRequest request, IReadOnlyList<LogEntry> entries, IReadOnlyList<ArchivePart.Link> links)
    : NetworkMessage
{
    /// <summary>Bytes of a message without entries.</summary>
    public const int EmptySize = WireFormat.Frame + 30;

    /// <summary>Bytes of a link.</summary>
    internal const int LinkSize = 17;

    /// <summary>The request that it answers.</summary>
    public ArchiveRequest Request { get; } = request;

    /// <summary>The entries.</summary>
    public IReadOnlyList<LogEntry> Entries { get; } = entries;

    /// <summary>The state hashes around each entry.</summary>
    public IReadOnlyList<Link> Links { get; } = links;

    /// <summary>Whether the sender lacks entries before these, so that they do not begin where the request does.</summary>
    public bool SkipsEntries { get; init; }

    /// <summary>Whether these entries end the gap. Without entries, a validator says so if it will never have any of the gap.</summary>
    public bool IsLast { get; init; }

    /// <inheritdoc/>
    public override long WireSize { get; } = EmptySize + entries.Sum(BytesOf);

    /// <inheritdoc/>
    public override ulong TraceHash => StableHash.Mix(Request.TraceHash, Entries.Count);

    /// <summary>The bytes that an entry with its body and link adds to a part.</summary>
    public static long BytesOf(LogEntry entry) => LinkSize + StreamBatch.BytesOf(entry, StreamContent.Full);

    /// <summary>The state hashes before and after an entry.</summary>
    /// <param name="IsKnown">False if the release that archived the entry did not store them.</param>
    /// <param name="Before">The hash before the entry.</param>
    /// <param name="After">The hash after it.</param>
    public readonly record struct Link(bool IsKnown, ulong Before, ulong After);
}
