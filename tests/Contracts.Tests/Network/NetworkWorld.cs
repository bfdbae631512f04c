using Aurigraph.Node.Ports;

namespace Aurigraph.Contracts.Tests.Network;

/// <summary>Two nodes on some network. The first sends to the second. Bulk messages can be held at the second before they are
/// delivered.</summary>
internal abstract class NetworkWorld : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly List<(long Number, TrafficClass Class)> _delivered = [];
    private int _drains;

    /// <summary>The port of the first node.</summary>
    public abstract INetworkPort Port { get; }

    /// <summary>Bytes of bulk messages that have left the send buffer and are not delivered yet.</summary>
    public abstract long BulkUnderWay { get; }

    /// <summary>Whether another thread may still take bulk messages from the send buffer while none is delivered.</summary>
    public virtual bool MaySendMeanwhile => false;

    /// <summary>Messages and bytes, as counted by sender and receiver.</summary>
    public abstract (long SentMessages, long SentBytes, long ReceivedMessages, long ReceivedBytes) Counted { get; }

    /// <summary>How often the first node was notified that a buffer drained.</summary>
    public int Drains => Volatile.Read(ref _drains);

    /// <summary>Sends a message from the first node to the second.</summary>
    public abstract SendResult Send(NetworkMessage message, TrafficClass trafficClass);

    /// <summary>Lets time pass until a condition holds. Fails after a deadline.</summary>
    public abstract Task UntilAsync(Func<bool> condition, string what);

    /// <summary>Stops the delivery of bulk messages.</summary>
    public abstract void HoldBulk();

    /// <summary>Delivers held messages and resumes delivery.</summary>
    public abstract void ReleaseBulk();

    /// <summary>Breaks the link. Messages in flight are lost.</summary>
    public abstract Task BreakAsync();

    /// <summary>Restores the link.</summary>
    public abstract Task RecoverAsync();

    public abstract ValueTask DisposeAsync();

    /// <summary>The numbers of the delivered messages of a class, in order.</summary>
    public long[] Delivered(TrafficClass trafficClass)
    {
        lock (_gate)
            return [.. _delivered.Where(d => d.Class == trafficClass).Select(d => d.Number)];
    }

    protected void Deliver(NetworkMessage message, TrafficClass trafficClass)
    {
        lock (_gate)
            _delivered.Add((NumberedMessages.Of(message), trafficClass));
    }

    protected void Drain() => Interlocked.Increment(ref _drains);
}
