using System.Threading.Channels;
using Aurigraph.Live.Logging;
using Aurigraph.Node.Wire;
using Aurigraph.Storage.Archives;
using Aurigraph.Units;
using Microsoft.Extensions.Logging;

namespace Aurigraph.Live.Archives;

/// <summary>Fills the gaps of this node's archive from other slim nodes. One part is under way at a time, and the next is asked for when
/// it is durable. The archive alone says what is missing, so a restart loses nothing.</summary>
/// <param name="archive">The archive.</param>
/// <param name="peers">The other slim nodes that keep an archive, in the order in which they are asked.</param>
/// <param name="log">The node's log.</param>
internal sealed class GapFilling(ArchiveFeed archive, IReadOnlyList<NodeId> peers, ILogger log)
{
    /// <summary>Gaps that nobody could fill are asked for ever more rarely, but at least after this many looks.</summary>
    private const int LooksBetweenRoundsMax = 16;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly Channel<(NodeId From, ArchivePart Part)> _parts =
        Channel.CreateBounded<(NodeId, ArchivePart)>(new BoundedChannelOptions(2) { FullMode = BoundedChannelFullMode.DropOldest });

    private readonly Dictionary<NodeId, string> _lastFaults = [];

    /// <summary>Takes a part that has arrived. Thread-safe.</summary>
    public void Take(NodeId peer, ArchivePart part) => _parts.Writer.TryWrite((peer, part));

    /// <summary>Watches the archive until it is stopped.</summary>
    public async Task RunAsync(IArchiveLanes lanes, CancellationToken stop)
    {
        IReadOnlyList<ArchiveGap> known = [];
        for (int pause = 1, waited = 0; ; waited++)
        {
            IReadOnlyList<ArchiveGap> gaps = archive.FindGaps();
            if (!gaps.SequenceEqual(known))
            {
                Report(gaps);
                (known, pause, waited) = (gaps, 1, 1);
            }
            if (waited >= pause)
            {
                foreach (NodeId peer in peers)
                    await FillFromAsync(lanes, peer, stop).ConfigureAwait(false);
                (pause, waited) = (Math.Min(2 * pause, LooksBetweenRoundsMax), 0);
            }
            await Task.Delay(LookInterval, stop).ConfigureAwait(false);
        }
    }

    private void Report(IReadOnlyList<ArchiveGap> gaps)
    {
        if (gaps.Count == 0)
            log.Inform("the archive is whole again");
        else
            log.Warn($"{ArchiveGap.Describe(gaps)}. {(peers.Count > 0 ? ArchiveGap.Filling : "No other slim node keeps an archive")}");
    }

    private async Task FillFromAsync(IArchiveLanes lanes, NodeId peer, CancellationToken stop)
    {
        foreach (ArchiveGap gap in archive.FindGaps().Where(g => g.HashAfter is not null))
        {
            long before = archive.FilledEntries;
            bool answers = await FillAsync(lanes, peer, gap, stop).ConfigureAwait(false);
            if (archive.FilledEntries > before)
                log.Inform($"has filled in {archive.FilledEntries - before} records of {gap} from {peer}");
            if (!answers)
                return;
        }
    }

    /// <summary>Takes what a peer has of a gap. Returns false if the peer does not answer.</summary>
    private async Task<bool> FillAsync(IArchiveLanes lanes, NodeId peer, ArchiveGap gap, CancellationToken stop)
    {
        var request = new ArchiveRequest(new LogIndex(gap.First), new LogIndex(gap.Last), gap.HashAfter!.Value);
        ulong? hash = gap.HashBefore;
        while (await AskAsync(lanes, peer, request, stop).ConfigureAwait(false) is { } part)
        {
            if (part.Entries.Count == 0 || !IsSound(peer, part, hash))
                return true;
            HashLink?[] links = [.. part.Links.Select(l => l.IsKnown ? new HashLink(l.Before, l.After) : (HashLink?)null)];
            await archive.FillAsync([.. part.Entries.Zip(links)]).WaitAsync(stop).ConfigureAwait(false);
            if (part.IsLast)
                return true;
            (request, hash) = (new ArchiveRequest(part.Entries[^1].Index.Next, request.Last, request.HashAfter), links[^1]?.After);
        }
        return false;
    }

    private bool IsSound(NodeId peer, ArchivePart part, ulong? hashBefore)
    {
        if (PartCheck.FaultOf(part, hashBefore) is not { } fault)
            return true;
        if (fault != _lastFaults.GetValueOrDefault(peer))
            log.Warn($"does not archive what {peer} sent for a gap: {fault}");
        _lastFaults[peer] = fault;
        return false;
    }

    private async Task<ArchivePart?> AskAsync(IArchiveLanes lanes, NodeId peer, ArchiveRequest request, CancellationToken stop)
    {
        if (!await lanes.TrySendAsync(peer, request, stop).ConfigureAwait(false))
            return null;
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(stop);
        waiting.CancelAfter(Patience);
        try
        {
            while (true)
            {
                (NodeId from, ArchivePart part) = await _parts.Reader.ReadAsync(waiting.Token).ConfigureAwait(false);
                if (from == peer && part.Request.IsLike(request))
                    return part;
            }
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            return null;
        }
    }
}
