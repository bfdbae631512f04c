using Aurigraph.Node.Archives;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Ports;

/// <summary>The archive of a slim node, as far as it gives entries to other archives and takes entries from them.</summary>
public interface IArchiveContent
{
    /// <summary>Finds the gaps, lowest first. It reads nothing from the disk. Thread-safe.</summary>
    IReadOnlyList<ArchiveGap> FindGaps();

    /// <summary>Reads the answer to a request. It has no entries if this archive does not lead up to the end of the gap.</summary>
    /// <param name="peer">Who asks.</param>
    /// <param name="request">The request.</param>
    /// <param name="bytesMax">The entries have at most this many bytes, unless there is only one.</param>
    /// <exception cref="IOException">The archive cannot be read, or is damaged.</exception>
    ArchivePart Read(NodeId peer, ArchiveRequest request, long bytesMax);

    /// <summary>Stores a part that has been checked.</summary>
    /// <param name="part">The part, with at least one entry.</param>
    /// <param name="durable">Called from any thread once it is durable; never if the write fails, which stops the node.</param>
    void Fill(ArchivePart part, Action durable);
}
