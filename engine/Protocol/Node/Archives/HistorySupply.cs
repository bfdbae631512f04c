using Aurigraph.Node.Operations;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Archives;

/// <summary>Answers archives on a validator: takes their confirmations, and fills their gaps from the entries that it has. An archive has
/// such a gap if no validator had the first entry that it needed, so that it got a snapshot.</summary>
/// <remarks>An archive finds its gaps by the hashes around its entries, so an entry whose hashes the validator does not know is held back.
/// It then stays kept, for an archive that can take it with the committed stream.</remarks>
internal sealed class HistorySupply(NodeSettings settings, NodeLink link, IOrderingCore core, HistoryKeeper keeper)
{
    // The archives for which a read is under way. Further requests are dropped, and their senders ask again.
    private readonly HashSet<NodeId> _reading = [];

    private long PartBytes => Math.Min(
        settings.Constants.Of(NodeConstant.ArchivePartBytes, ArchiveSupply.PartBytes), settings.Frames.Bulk.Bytes - ArchivePart.EmptySize);

    /// <summary>Takes in a request or a confirmation.</summary>
    public void Receive(NodeId archive, ArchiveRequest request)
    {
        if (request.IsConfirmation)
            keeper.Confirm(request.Last);
        else if (request.Last > LogIndex.Min(core.AppliedIndex, core.DurableIndex))
            link.Send(archive, new ArchivePart(request, [], []), TrafficClass.Bulk);
        else if (_reading.Add(archive))
            Read(archive, request, request.First, skips: false, holdsBack: false);
    }

    private void Read(NodeId archive, ArchiveRequest request, LogIndex next, bool skips, bool holdsBack)
    {
        // Between the kept entries and the log, the store may still have entries that a snapshot has replaced.
        (LogIndex first, LogIndex last) = next <= keeper.Last
            ? (next, LogIndex.Min(keeper.Last, request.Last))
            : (LogIndex.Max(next, core.FirstIndex), request.Last);
        if (first > last)
        {
            Answer(archive, new ArchivePart(request, [], []) { IsLast = !holdsBack });
            return;
        }
        keeper.Read(first, last, PartBytes, link.Replica, read =>
        {
            LogIndex reached = read.Entries is [.., var end] ? end.Index : last;
            skips |= read.Entries.Count == 0 || read.Entries[0].Index != next;
            (LogEntry Entry, ArchivePart.Link Link)[] all =
                [.. read.Entries.Zip(read.Links).Where(one => one.First.Payload is BatchPayload or OperationPayload)];
            (LogEntry Entry, ArchivePart.Link Link)[] given = [.. all.SkipWhile(e => !e.Link.IsKnown).TakeWhile(e => e.Link.IsKnown)];
            skips |= all is [{ Link.IsKnown: false }, ..];
            if (given.Length == 0)
            {
                Read(archive, request, reached.Next, skips, holdsBack || Array.Exists(all, one => !keeper.IsConfirmed(one.Entry.Index)));
                return;
            }
            Answer(archive, new ArchivePart(request, [.. given.Select(one => one.Entry)], [.. given.Select(one => one.Link)])
            {
                SkipsEntries = skips,
                IsLast = reached == request.Last && given[^1].Entry.Index == all[^1].Entry.Index,
            });
        });
    }

    private void Answer(NodeId archive, ArchivePart part)
    {
        _reading.Remove(archive);
        // An entry fits into no frame only if `batching.maxBytes` was lowered since. The archive asks again.
        link.Send(archive, part.WireSize <= settings.Frames.Bulk.Bytes ? part : new ArchivePart(part.Request, [], []), TrafficClass.Bulk);
    }
}
