using Aurigraph.Node.Wire;
using Aurigraph.Ordering.Batches;
using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>A subscriber of the committed stream: its position and its remaining credit. Pure.</summary>
internal sealed class Subscriber(NodeId node, StreamSubscribe subscription, long messageBytesMax, VirtualTime now)
{
    private readonly StreamWindow _window = new(subscription.Window);
    private readonly List<LogEntry> _pending = [];

    /// <summary>The node.</summary>
    public NodeId Node { get; } = node;

    /// <summary>The content it asked for.</summary>
    public StreamContent Content { get; } = subscription.Content;

    /// <summary>The bytes that it can hold before it applies them.</summary>
    public ByteCount Window { get; } = subscription.Window;

    /// <summary>The next entry to send.</summary>
    public LogIndex Next { get; private set; } = subscription.After.Next;

    /// <summary>The first entry that has not left this node.</summary>
    public LogIndex FirstUnsent => _pending.Count > 0 ? _pending[0].Index : Next;

    /// <summary>The last entry that it has applied, as far as this node knows.</summary>
    public LogIndex Credited { get; private set; } = subscription.After;

    /// <summary>When this subscription began.</summary>
    public VirtualTime SubscribedAt { get; } = now;

    /// <summary>When it last subscribed or sent credit, or was seen to lack nothing.</summary>
    public VirtualTime AliveAt { get; set; } = now;

    /// <summary>Whether a snapshot was started for it. A subscription gets only one: the node subscribes again after it, and also when
    /// none arrives.</summary>
    public bool WasSentState { get; set; }

    /// <summary>Whether the entries that are kept for archives turned out to lack the next one.</summary>
    public bool HasMetHole { get; set; }

    /// <summary>When the last message was sent.</summary>
    public VirtualTime SentAt { get; set; } = now;

    /// <summary>Whether bodies are being read from disk for it.</summary>
    public bool Reading { get; set; }

    /// <summary>Entries collected for the next message.</summary>
    public IReadOnlyList<LogEntry> Pending => _pending;

    /// <summary>Bytes collected for the next message.</summary>
    [field: KeptAtRest(0)]
    public long PendingBytes { get; private set; }

    /// <summary>When the first pending entry was known to be committed.</summary>
    public VirtualTime PendingSince { get; private set; }

    /// <summary>Whether credit allows an entry of this size. It always does when little is uncredited.</summary>
    public bool HasCredit(long bytes) => _window.Allows(bytes);

    /// <summary>Whether the next message has room for an entry of this size. An empty one always has.</summary>
    public bool HasRoom(long bytes) => PendingBytes == 0 || PendingBytes + bytes <= messageBytesMax;

    /// <summary>Adds an entry to the next message, which takes a reference to the bytes of its body.</summary>
    public void Add(LogEntry entry, VirtualTime committedAt)
    {
        if (_pending.Count == 0)
            PendingSince = committedAt;
        long bytes = StreamBatch.BytesOf(entry, Content);
        _pending.Add(Content == StreamContent.Full ? entry : BatchPayload.WithoutBody(entry));
        BatchPayload.BodyOf(_pending[^1])?.Shared();
        PendingBytes += bytes;
        _window.Enter(entry.Index, bytes);
        Next = entry.Index.Next;
    }

    /// <summary>Adds the bodies to the pending entries that lack them.</summary>
    /// <param name="bodies">Bodies read from disk, in the order of these entries. The message takes over their references.</param>
    /// <returns>Whether all have their bodies now. If not, the log has dropped some, and the entries are no longer pending.</returns>
    public bool AttachBodies(IReadOnlyList<BatchBody> bodies)
    {
        int next = 0;
        for (int i = 0; i < _pending.Count && next < bodies.Count; i++)
        {
            if (BatchPayload.LacksBody(_pending[i]))
                _pending[i] = BatchPayload.Carrying(_pending[i], bodies[next++]);
        }
        if (!_pending.Exists(BatchPayload.LacksBody))
            return true;
        Rewind(FirstUnsent);
        return false;
    }

    /// <summary>Returns the pending entries as one message and clears them.</summary>
    public StreamBatch Take(LogIndex applied, VirtualTime now)
    {
        var batch = new StreamBatch(_pending.ToArray(), applied, Content, PendingSince);
        _pending.Clear();
        PendingBytes = 0;
        SentAt = now;
        return batch;
    }

    /// <summary>Reverts <see cref="Take"/> after the network refused the message: its entries are sent again later.</summary>
    public void Restore(StreamBatch batch) => Rewind(batch.Entries[0].Index);

    /// <summary>Releases the credit of entries up to an applied index.</summary>
    public void Credit(LogIndex applied)
    {
        Credited = LogIndex.Max(Credited, applied);
        _window.Credit(applied);
    }

    private void Rewind(LogIndex first)
    {
        _pending.Clear();
        (Next, PendingBytes) = (first, 0);
        _window.Revert(first);
    }
}
