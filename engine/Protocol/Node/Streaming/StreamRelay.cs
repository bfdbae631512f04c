using Aurigraph.Node.Ports;
using Aurigraph.Node.Wire;
using Aurigraph.Units;

namespace Aurigraph.Node.Streaming;

/// <summary>Relays the committed stream from an observer to its children, within their credit. Keeps the latest checked parts in memory, up
/// to half of its own window or a single larger part. A child that needs older entries is refused and asks a validator.</summary>
internal sealed class StreamRelay(NodeSettings settings, NodePorts ports, NodeLink link, LogIndex applied)
{
    private const int PartsMax = 256;

    private readonly int _partsMax = settings.Constants.Of(NodeConstant.RelayedParts, PartsMax);

    // Without gaps, up to _last.
    [KeptAtRest]
    private readonly List<StreamPart> _recent = [];

    private readonly Child?[] _children = new Child?[settings.Children.Count];
    private LogIndex _last = applied;
    private long _bytes;

    /// <summary>Whether a child returns credit before this observer's window is used up.</summary>
    public bool GetsCredit => _children.Any(c => c is not null && c.Window <= settings.StreamWindow * 2);

    /// <summary>Relays the next part.</summary>
    public void Add(StreamPart part)
    {
        while (_recent.Count == _partsMax || (_recent.Count > 0 && (_bytes + part.Bytes) * 2 > settings.StreamWindow.Bytes))
            ForgetOldest();
        if (!ports.Memory.TryTake(MemoryAccount.Bodies, part.Bytes - part.BodyBytes))
        {
            Skip(part.Last);
            return;
        }
        part.Hold();
        _recent.Add(part);
        _bytes += part.Bytes;
        _last = part.Last;
        ServeAll();
        if (_bytes * 2 > settings.StreamWindow.Bytes && _children.All(c => c is null || c.Next > _last))
            ForgetOldest();
    }

    /// <summary>Continues after an index without having the entries up to it.</summary>
    public void Skip(LogIndex last)
    {
        while (_recent.Count > 0)
            ForgetOldest();
        _last = last;
        ServeAll();
    }

    /// <summary>Starts or ends the subscription of a child.</summary>
    /// <param name="node">The child.</param>
    /// <param name="subscription">What it asks for.</param>
    /// <param name="known">The last index that the validator reported; null if this observer does not receive the stream. It then stays
    /// silent, so that the child looks elsewhere.</param>
    public void OnSubscribe(NodeId node, StreamSubscribe subscription, LogIndex? known)
    {
        int place = settings.Children.IndexOf(node);
        _children[place] = subscription.Content == settings.Follow ? new Child(subscription) : null;
        if (known is { } reported)
            SendIndex(node, LogIndex.Min(_last, reported));
        Serve(place);
    }

    /// <summary>A child has applied entries and can take more.</summary>
    public void OnCredit(NodeId node, LogIndex applied)
    {
        int place = settings.Children.IndexOf(node);
        _children[place]?.Credit(applied);
        Serve(place);
    }

    /// <summary>Sends what the children lack, as far as their credit and the network allow.</summary>
    public void ServeAll()
    {
        for (int place = 0; place < _children.Length; place++)
            Serve(place);
    }

    /// <summary>Sends a keep-alive to the children that got nothing since the last call.</summary>
    /// <param name="known">The last index that the validator reported. With it, children notice when this observer is stuck.</param>
    public void KeepAlive(LogIndex known)
    {
        ServeAll();
        for (int place = 0; place < _children.Length; place++)
        {
            if (_children[place] is not { } child)
                continue;
            if (!child.WasServed)
                SendIndex(settings.Children[place], known);
            child.WasServed = false;
        }
    }

    private void SendIndex(NodeId node, LogIndex index) =>
        link.Send(node, new StreamBatch([], index, StreamContent.None, ports.Clock.Now), TrafficClass.Control);

    private void Serve(int place)
    {
        if (_children[place] is not { } child || child.Next > _last)
            return;
        int next = _recent.Count - 1;
        while (next >= 0 && _recent[next].First > child.Next)
            next--;
        if (next < 0)
        {
            _children[place] = null;
            link.Send(settings.Children[place], new StreamRefused(Term.Zero, NodeId.None), TrafficClass.Control);
            return;
        }
        while (next < _recent.Count && child.HasCredit(_recent[next])
            && link.Send(settings.Children[place], _recent[next].Message, TrafficClass.Bulk) == SendResult.Accepted)
            child.Sent(_recent[next++]);
    }

    private void ForgetOldest()
    {
        _bytes -= _recent[0].Bytes;
        ports.Memory.Release(MemoryAccount.Bodies, _recent[0].Bytes - _recent[0].BodyBytes + _recent[0].Release());
        _recent.RemoveAt(0);
    }

    private sealed class Child(StreamSubscribe subscription)
    {
        private readonly StreamWindow _window = new(subscription.Window);

        public LogIndex Next { get; private set; } = subscription.After.Next;

        public ByteCount Window { get; } = subscription.Window;

        public bool WasServed { get; set; }

        public bool HasCredit(StreamPart part) => _window.Allows(part.Bytes);

        public void Credit(LogIndex applied) => _window.Credit(applied);

        public void Sent(StreamPart part)
        {
            _window.Enter(part.Last, part.Bytes);
            (Next, WasServed) = (part.Last.Next, true);
        }
    }
}
