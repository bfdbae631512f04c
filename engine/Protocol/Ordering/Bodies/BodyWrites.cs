using Aurigraph.Units;

namespace Aurigraph.Ordering.Bodies;

/// <summary>Gives checked bodies to the disk in their order, within a <see cref="WriteBudget"/>. The log is written in order, so a vote or
/// an entry waits only for these, and overtakes the others. A slow disk gets no bodies at all during an election, whose time-outs are
/// too short even for that. Windows bound the bodies that wait. Pure.</summary>
/// <param name="settings">The settings.</param>
/// <param name="knowsLeader">Tells whether this validator knows a leader.</param>
/// <param name="output">Has a body written.</param>
internal sealed class BodyWrites(OrderingSettings settings, Func<bool> knowsLeader, Action<OrderingOutput> output)
{
    private readonly WriteBudget _budget = new(settings.Slowdown);
    private readonly Queue<HeldBody> _waiting = new();

    [KeptAtRest(0)]
    private long _bytesUnderWay;

    private bool _isDiskSlow;

    /// <summary>Has a body written, now or when it is its turn.</summary>
    public void Add(HeldBody held, VirtualTime now)
    {
        _waiting.Enqueue(held);
        Continue(now);
    }

    /// <summary>A body is durable.</summary>
    public void OnStored(HeldBody held, VirtualTime now)
    {
        _bytesUnderWay -= held.Reference.Bytes;
        Duration took = now - held.Write.Began;
        _budget.OnWritten(held.Write.Bytes, took);
        _isDiskSlow = took > settings.Heartbeat;
        Continue(now);
    }

    /// <summary>Has the bodies written whose turn it is. Call it when there may be a leader again.</summary>
    public void Continue(VirtualTime now)
    {
        if (_isDiskSlow && !knowsLeader())
            return;
        while (_waiting.TryPeek(out HeldBody? next) && (_bytesUnderWay == 0 || _bytesUnderWay + next.Reference.Bytes <= _budget.Bytes))
        {
            _waiting.Dequeue();
            if (next.IsReleased)
                continue; // A snapshot has overtaken it.
            _bytesUnderWay += next.Reference.Bytes;
            next.Write = (now, _bytesUnderWay);
            output(new StoreBody(next));
        }
    }
}
