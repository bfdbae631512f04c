using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Answers other slim nodes from this node's archive: one request at a time, and at a bounded rate for all of them together.
/// Slim nodes are asked before validators, because this costs the quorum nothing.</summary>
/// <param name="settings">The settings of the node.</param>
/// <param name="archive">Its archive.</param>
/// <param name="lanes">The lanes to the other slim nodes.</param>
/// <param name="clock">Its clock.</param>
/// <param name="log">Its log.</param>
internal sealed class ArchiveSupply(NodeSettings settings, IArchiveContent archive, ArchiveLanes lanes, IClock clock, IOperatorLog log)
    : IChore
{
    /// <summary>A part has at most this many bytes, unless its only entry is larger.</summary>
    internal const long PartBytes = 512_000;

    /// <summary>A guess at what a disk and a link can spare beside the committed stream.</summary>
    private const double BytesPerSecond = 16_000_000;

    /// <summary>A peer has one request open. Further ones are dropped, and their senders ask again.</summary>
    private const int RequestsMax = 64;

    /// <summary>Each request wakes the supply, so this pause may be long.</summary>
    private static readonly Duration IdlePause = Duration.FromSeconds(3_600);

    private readonly Lock _gate = new();
    private readonly Queue<(NodeId Peer, ArchiveRequest Request)> _requests = new();
    private (NodeId Peer, ArchivePart Part, VirtualTime ReadAt)? _unsent;
    private VirtualTime _restsUntil;
    private string? _lastProblem;

    /// <inheritdoc/>
    public event Action? Due;

    /// <summary>Queues a request. Thread-safe.</summary>
    public void Take(NodeId peer, ArchiveRequest request)
    {
        lock (_gate)
        {
            if (_requests.Count < RequestsMax)
                _requests.Enqueue((peer, request));
        }
        Due?.Invoke();
    }

    /// <inheritdoc/>
    public Duration Advance()
    {
        if (clock.Now < _restsUntil)
            return _restsUntil - clock.Now;
        if ((_unsent ??= AnswerNext()) is not var (peer, part, readAt))
            return IdlePause;
        if (lanes.TrySend(peer, part, clock.Now - readAt) is null)
            return ArchiveLanes.RetryAfter;
        var rest = Duration.FromSeconds(part.WireSize * settings.Slowdown / BytesPerSecond);
        (_unsent, _restsUntil) = (null, clock.Now + rest);
        return rest;
    }

    private (NodeId Peer, ArchivePart Part, VirtualTime ReadAt)? AnswerNext()
    {
        (NodeId Peer, ArchiveRequest Request) next;
        lock (_gate)
        {
            if (!_requests.TryDequeue(out next))
                return null;
        }
        return (next.Peer, Answer(next.Peer, next.Request), clock.Now);
    }

    private ArchivePart Answer(NodeId peer, ArchiveRequest request)
    {
        long frameBytes = settings.Frames.Bulk.Bytes;
        long partBytes = settings.Constants.Of(NodeConstant.ArchivePartBytes, PartBytes);
        try
        {
            ArchivePart part = archive.Read(peer, request, Math.Min(partBytes, frameBytes - ArchivePart.EmptySize));
            return part.WireSize <= frameBytes
                ? part
                : Refuse(request, $"entry {part.Entries[0].Index} fits into no frame; raise `batching.maxBytes` to what it was then");
        }
        catch (IOException failure)
        {
            return Refuse(request, failure.Message);
        }
    }

    private ArchivePart Refuse(ArchiveRequest request, string problem)
    {
        if (problem != _lastProblem)
            log.Warn($"cannot give another slim node entries of the archive: {problem}");
        _lastProblem = problem;
        return new ArchivePart(request, [], []);
    }
}
