using System.Threading.Channels;
using Aurigraph.Consensus.Log;
using Aurigraph.Live.Logging;
using Aurigraph.Node.Wire;
using Aurigraph.Storage;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Archives;

/// <summary>Answers other slim nodes from this node's archive: one request at a time, off the node's loop, and at a bounded rate for all
/// of them together.</summary>
/// <param name="archive">The archive.</param>
/// <param name="slowdown">The factor of a scale model; at least 1.</param>
/// <param name="log">The node's log.</param>
internal sealed class ArchiveSupply(ArchiveFeed archive, double slowdown, ILogger log)
{
    /// <summary>A part has at most this many bytes, unless its only entry is larger.</summary>
    public const long PartBytes = 512_000;

    /// <summary>A guess at what a disk and a link can spare beside the committed stream.</summary>
    public const double BytesPerSecond = 16_000_000;

    /// <summary>A peer has one request open. Further ones are dropped, and their senders ask again.</summary>
    private const int RequestsMax = 64;

    private readonly Channel<(NodeId, ArchiveRequest)> _requests =
        Channel.CreateBounded<(NodeId, ArchiveRequest)>(new BoundedChannelOptions(RequestsMax));

    // The request that each peer is expected to send next, and the place in the archive that answers it.
    private readonly Dictionary<NodeId, (ArchiveRequest Next, ArchiveExcerpt Excerpt)> _expected = [];
    private string? _lastProblem;

    /// <summary>Queues a request. Thread-safe.</summary>
    public void Take(NodeId peer, ArchiveRequest request) => _requests.Writer.TryWrite((peer, request));

    /// <summary>Answers until it is stopped.</summary>
    public async Task RunAsync(IArchiveLanes lanes, CancellationToken stop)
    {
        await foreach ((NodeId peer, ArchiveRequest request) in _requests.Reader.ReadAllAsync(stop).ConfigureAwait(false))
        {
            ArchivePart part = Answer(peer, request, lanes.FrameBytes);
            await lanes.TrySendAsync(peer, part, stop).ConfigureAwait(false);
            await Task.Delay(TimeSpan.FromSeconds(part.WireSize * slowdown / BytesPerSecond), stop).ConfigureAwait(false);
        }
    }

    private ArchivePart Answer(NodeId peer, ArchiveRequest request, long frameBytes)
    {
        try
        {
            ArchivePart part = Read(peer, request, Math.Min(PartBytes, frameBytes - ArchivePart.EmptySize));
            return part.WireSize <= frameBytes
                ? part
                : Refuse(request, $"entry {part.Entries[0].Index} fits into no frame; raise `batching.maxBytes` to what it was then");
        }
        catch (Exception failure) when (failure is StorageException or IOException or UnauthorizedAccessException)
        {
            return Refuse(request, failure.Message);
        }
    }

    private ArchivePart Read(NodeId peer, ArchiveRequest request, long bytesMax)
    {
        bool goesOn = _expected.Remove(peer, out (ArchiveRequest Next, ArchiveExcerpt Excerpt) open) && open.Next.IsLike(request);
        ArchiveExcerpt? excerpt = goesOn ? open.Excerpt : archive.ExcerptFor(request.First.Value, request.Last.Value, request.HashAfter);
        if (excerpt is null)
            return new ArchivePart(request, [], []);
        bool skips = excerpt.Next > request.First.Value;
        IReadOnlyList<(LogEntry Entry, HashLink? Link)> taken = excerpt.Take(bytesMax);
        if (!excerpt.IsAtEnd)
            _expected[peer] = (new ArchiveRequest(new LogIndex(excerpt.Next), request.Last, request.HashAfter), excerpt);
        ArchivePart.Link[] links =
            [.. taken.Select(t => t.Link is { } link ? new ArchivePart.Link(true, link.Before, link.After) : default)];
        return new ArchivePart(request, [.. taken.Select(t => t.Entry)], links) { SkipsEntries = skips, IsLast = excerpt.IsAtEnd };
    }

    private ArchivePart Refuse(ArchiveRequest request, string problem)
    {
        if (problem != _lastProblem)
            log.Warn($"cannot give another slim node entries of the archive: {problem}");
        _lastProblem = problem;
        return new ArchivePart(request, [], []);
    }
}
