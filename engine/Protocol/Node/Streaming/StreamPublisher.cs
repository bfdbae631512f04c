using Akka.Actor;
using Aurigraph.Node.Archives;
using Aurigraph.Node.Consensus;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Snapshots;
using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Ordering.Snapshots;
using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Sends the committed stream from a validator to its subscribers, within their credit. Collects entries briefly and sends them
/// together. Subscribers that fall behind are served from the recent bodies, or from disk, one message at a time.</summary>
/// <remarks>No subscriber can hurt the validator: what is on its way to one is limited to a share of the validator's memory, and what the
/// log keeps for one is only a <see cref="LogClaim"/>.</remarks>
internal sealed class StreamPublisher(
    NodeSettings settings, NodePorts ports, NodeLink link, IOrderingCore core, IActorContext context, LogIndex applied,
    StateTransfer states, RecentBodies recent)
{
    private static readonly Duration KeepAliveInterval = Duration.FromMilliseconds(500);

    /// <summary>A subscriber that applies entries sends credit at least twice in this time.</summary>
    private readonly Duration _silence = CommittedStream.CheckInterval * settings.Slowdown * 2;

    private readonly SortedList<NodeId, Subscriber> _subscribers = [];
    private readonly Dictionary<NodeId, LogIndex> _refusedAt = [];
    private LogIndex _applied = applied;
    private ActorTimer? _usualTimer;
    private ActorTimer? _observerTimer;
    private ActorTimer? _deliveryTimer;

    /// <summary>Has the compacted entries that no archive has confirmed; null in a network without archives.</summary>
    public HistoryKeeper? History { get; init; }

    private bool LeadsOthers => core.IsLeading && settings.Validators.Count > 1;

    /// <summary>Sends keep-alives to subscribers that heard nothing for a while. Also sends missing entries, in case a notice of room or
    /// credit was lost.</summary>
    public void KeepAlive()
    {
        VirtualTime now = ports.Clock.Now;
        foreach (Subscriber subscriber in _subscribers.Values)
        {
            if (subscriber.Credited >= _applied)
                subscriber.AliveAt = now;
            CatchUp(subscriber);
            if (now - subscriber.SentAt < KeepAliveInterval * settings.Slowdown)
                continue;
            subscriber.SentAt = now;
            SendIndex(subscriber.Node);
        }
    }

    /// <summary>What the subscribers need of the log. One that has fallen silent may be restarting, and then asks for the entries after
    /// its last checkpoint, which this node does not know. So it claims all that the log has.</summary>
    public IEnumerable<LogClaim> Claims => _subscribers.Values
        .Where(s => s.FirstUnsent >= core.FirstIndex && ports.Clock.Now - s.AliveAt < LogClaim.Patience * settings.Slowdown)
        .Select(s => new LogClaim(IsSilent(s) ? core.FirstIndex : s.FirstUnsent));

    /// <summary>The subscribers that get bodies, each with the first entry that has not been sent to it.</summary>
    public IEnumerable<(NodeId Node, LogIndex Next)> Positions =>
        _subscribers.Values.Where(s => s.Content == StreamContent.Full).Select(s => (s.Node, s.FirstUnsent));

    /// <summary>The last entry that a subscriber has applied; 0 for a node that is no subscriber.</summary>
    public LogIndex CreditedBy(NodeId node) => _subscribers.GetValueOrDefault(node)?.Credited ?? LogIndex.Zero;

    /// <summary>Continues after a snapshot moved this validator's state forward.</summary>
    public void Skip(LogIndex applied)
    {
        _applied = applied;
        CatchUpAll();
    }

    /// <summary>Takes in a message. Returns false if it is not from a subscriber.</summary>
    public bool Receive(NodeId from, NetworkMessage message)
    {
        if (message is StreamSubscribe subscribe)
            OnSubscribe(from, subscribe);
        else if (message is StreamCredit credit)
            OnCredit(from, credit.Applied);
        else
            return false;
        return true;
    }

    /// <summary>Handles a subscription, or a question for this validator's index.</summary>
    public void OnSubscribe(NodeId node, StreamSubscribe subscribe)
    {
        if (subscribe.Content == StreamContent.None)
        {
            _subscribers.Remove(node);
            states.Cancel(node);
            return;
        }
        // A validator that waits to be added gets no entries. Without an answer, the subscriber tries the next one.
        if (settings.MayGrow && !core.Configuration.Contains(settings.Self))
            return;
        if (subscribe.IsQuestion)
        {
            SendIndex(node);
            return;
        }
        if (subscribe.After.Next >= core.FirstIndex)
            states.StopSendingTo(node);
        var subscriber = new Subscriber(node, subscribe, settings.Frames.StreamBytes, ports.Clock.Now);
        _subscribers[node] = subscriber;
        SendIndex(node);
        if (LeadsOthers)
            link.Send(node, new LeaderAnnouncement(core.Term), TrafficClass.Control);
        CatchUp(subscriber);
    }

    /// <summary>Tells the subscribers that get no announcement otherwise that this validator leads. Each leaves it unless it is the
    /// nearest.</summary>
    public void AnnounceLeadership(Term term)
    {
        foreach (NodeId node in _subscribers.Keys.Where(node => !settings.DirectSubscribers.Contains(node)))
            link.Send(node, new LeaderAnnouncement(term), TrafficClass.Control);
    }

    /// <summary>Passes on an applied entry. A subscriber that wants bodies gets an entry without its body only after the body was read from
    /// disk.</summary>
    public void OnApplied(EntryApplied applied)
    {
        _applied = applied.Entry.Index;
        LogEntry? header = null;
        for (int i = 0; i < _subscribers.Count; i++)
        {
            Subscriber subscriber = _subscribers.GetValueAtIndex(i);
            long bytes = StreamBatch.BytesOf(applied.Entry, subscriber.Content);
            if (subscriber.Next != applied.Entry.Index || subscriber.Reading || !MayTake(subscriber, bytes))
                continue;
            if (!subscriber.HasRoom(bytes) && !Send(subscriber))
                continue;
            if (subscriber.Content == StreamContent.Full && BatchPayload.LacksBody(applied.Entry))
            {
                if (Send(subscriber))
                    CatchUp(subscriber);
                continue;
            }
            LogEntry entry = subscriber.Content == StreamContent.Full ? applied.Entry : header ??= BatchPayload.WithoutBody(applied.Entry);
            subscriber.Add(entry, applied.CommittedAt);
            if (subscriber.PendingBytes >= settings.StreamPartOf(subscriber.Node).Bytes)
                Send(subscriber);
            else if (HasOwnDelay(subscriber))
                (_observerTimer ??= new ActorTimer(context, () => Flush(withOwnDelay: true))).Set(settings.ObserverDelay);
            else
                (_usualTimer ??= new ActorTimer(context, () => Flush(withOwnDelay: false))).Set(settings.StreamDelay);
        }
    }

    private void SendIndex(NodeId node) =>
        link.Send(node, new StreamBatch([], _applied, StreamContent.None, ports.Clock.Now), TrafficClass.Control);

    private bool HasOwnDelay(Subscriber subscriber) =>
        subscriber.Node.Role == NodeRole.Slim && settings.ObserverDelay != settings.StreamDelay;

    /// <summary>Sends the collected entries.</summary>
    private void Flush(bool withOwnDelay)
    {
        foreach (Subscriber subscriber in _subscribers.Values)
        {
            if (!subscriber.Reading && HasOwnDelay(subscriber) == withOwnDelay)
                Send(subscriber);
        }
    }

    /// <summary>Handles credit: the subscriber has applied entries and can take more.</summary>
    public void OnCredit(NodeId node, LogIndex applied)
    {
        if (!_subscribers.TryGetValue(node, out Subscriber? subscriber))
            return;
        subscriber.Credit(applied);
        subscriber.AliveAt = ports.Clock.Now;
        CatchUp(subscriber);
    }

    /// <summary>Continues when the network has room for a subscriber again.</summary>
    public void OnDrained(NodeId peer)
    {
        if (_subscribers.TryGetValue(peer, out Subscriber? subscriber))
            CatchUp(subscriber);
    }

    /// <summary>Sends entries whose bodies were read from disk.</summary>
    /// <param name="subscriber">The subscription; it may have been replaced meanwhile.</param>
    /// <param name="bodies">The bodies.</param>
    private void OnRead(Subscriber subscriber, IReadOnlyList<BatchBody> bodies)
    {
        if (_subscribers.GetValueOrDefault(subscriber.Node) != subscriber || !subscriber.Reading)
            return;
        subscriber.Reading = false;
        if (subscriber.AttachBodies(bodies) && Send(subscriber))
            CatchUp(subscriber);
    }

    /// <summary>Reads and sends the entries that a subscriber lacks, within its credit. Only entries that the core knows to be committed
    /// are sent: after a restart the state may be ahead of the log, whose last entries may never have been committed.</summary>
    private void CatchUp(Subscriber subscriber)
    {
        var end = LogIndex.Min(_applied, core.CommitIndex);
        if (subscriber.Reading || subscriber.Next > end || subscriber.PendingBytes > 0)
            return;
        if (subscriber.Next < core.FirstIndex)
        {
            // The log no longer has the entries. Unless they are kept, a subscriber that is there gets a snapshot, and subscribes again.
            if (settings.Archives.Contains(subscriber.Node) && !subscriber.HasMetHole && History?.MayHave(subscriber.Next) == true)
                ReadUnarchived(subscriber, History);
            else if (!subscriber.WasSentState && !IsSilent(subscriber) && !MayBeLeaving(subscriber) && !SendsElsewhere(subscriber))
                subscriber.WasSentState = states.SendStateTo(subscriber.Node);
            return;
        }
        do
        {
            if (Collect(subscriber, end) is [_, ..] missing)
            {
                subscriber.Reading = true;
                ports.Log.ReadBodies(missing, link.Replica, bodies => new Continuation(() => OnRead(subscriber, bodies)));
                return;
            }
        }
        while (subscriber.PendingBytes > 0 && Send(subscriber));
    }

    /// <summary>Another validator may have an unconfirmed entry that this one has skipped or dropped. So an archive is refused once, which
    /// makes it try the others in turn, and gets a snapshot only when it comes back for the same entry.</summary>
    private bool SendsElsewhere(Subscriber subscriber)
    {
        (NodeId node, LogIndex next) = (subscriber.Node, subscriber.Next);
        if (!settings.Archives.Contains(node) || History?.IsConfirmed(next) != false || _refusedAt.GetValueOrDefault(node) == next)
            return false;
        _refusedAt[node] = next;
        subscriber.WasSentState = true; // The node subscribes again, here or elsewhere.
        link.Send(node, new StreamRefused(Term.Zero, NodeId.None), TrafficClass.Control);
        return true;
    }

    /// <summary>Reads the next message for an archive from the entries that are kept for it.</summary>
    private void ReadUnarchived(Subscriber subscriber, HistoryKeeper history)
    {
        long part = Math.Min(settings.StreamPartOf(subscriber.Node).Bytes, settings.Frames.StreamBytes);
        long bytes = Math.Min(part, subscriber.Window.Bytes / CommittedStream.CreditsPerWindow);
        if (!MayTake(subscriber, bytes))
            return;
        subscriber.Reading = true;
        history.Read(subscriber.Next, history.Last, bytes, link.Replica, read =>
        {
            if (_subscribers.GetValueOrDefault(subscriber.Node) != subscriber)
                return;
            subscriber.Reading = false;
            subscriber.HasMetHole = read.Entries is not [var first, ..] || first.Index != subscriber.Next;
            foreach (LogEntry entry in subscriber.HasMetHole ? [] : read.Entries)
                subscriber.Add(entry, ports.Clock.Now);
            if (Send(subscriber))
                CatchUp(subscriber);
        });
    }

    /// <summary>Fills the next message from the log. Returns the bodies that must be read for it.</summary>
    private List<BatchReference> Collect(Subscriber subscriber, LogIndex end)
    {
        VirtualTime now = ports.Clock.Now;
        List<BatchReference> missing = [];
        while (subscriber.Next <= end)
        {
            LogEntry entry = core.Entry(subscriber.Next);
            long bytes = StreamBatch.BytesOf(entry, subscriber.Content);
            if (!MayTake(subscriber, bytes) || !subscriber.HasRoom(bytes))
                break;
            if (subscriber.Content == StreamContent.Full && entry.Payload is BatchPayload { Body: null, Reference: var batch })
            {
                if (recent.Find(batch.Id) is { } body)
                    entry = BatchPayload.Carrying(entry, body);
                else
                    missing.Add(batch);
            }
            subscriber.Add(entry, now);
        }
        return missing;
    }

    /// <summary>Whether the subscriber's window and its share of this validator's memory allow one more entry. One always goes when
    /// nothing is on its way.</summary>
    private bool MayTake(Subscriber subscriber, long bytes)
    {
        if (!subscriber.HasCredit(bytes))
            return false;
        long held = ports.Network.UndeliveredTo(subscriber.Node) + subscriber.PendingBytes;
        if (held == 0 || held + bytes <= settings.Replica.StreamBudget.Bytes / _subscribers.Count)
            return true;
        // The network does not report deliveries, and credit may come much later.
        if (!IsSilent(subscriber))
            (_deliveryTimer ??= new ActorTimer(context, CatchUpAll)).Set(settings.StreamDelay);
        return false;
    }

    private void CatchUpAll()
    {
        foreach (Subscriber subscriber in _subscribers.Values)
            CatchUp(subscriber);
    }

    /// <summary>A node that has restarted may learn only from this validator's answer that it leads. The node then turns to its usual
    /// publisher, which has kept the log for it, and a snapshot must not overtake that answer.</summary>
    private bool MayBeLeaving(Subscriber subscriber) => LeadsOthers && ports.Clock.Now - subscriber.SubscribedAt < _silence / 4;

    private bool IsSilent(Subscriber subscriber) => ports.Clock.Now - subscriber.AliveAt >= _silence;

    private bool Send(Subscriber subscriber)
    {
        if (subscriber.PendingBytes == 0)
            return true;
        StreamBatch batch = subscriber.Take(_applied, ports.Clock.Now);
        bool isSent = link.Send(subscriber.Node, batch, TrafficClass.Bulk) == SendResult.Accepted;
        if (!isSent)
            subscriber.Restore(batch);
        batch.ReturnBodies();
        return isSent;
    }
}
