using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Worlds.Clients;

/// <summary>The clients of one node that wait for an answer before they submit again (closed load). The offered rate limits them: it is
/// divided into evenly spaced slots. A client that is ready takes the next slot, which becomes the scheduled time of its transaction. Slots
/// that nobody takes are lost. Above 10,000 slots per second, transactions are submitted in groups, as for an open load.</summary>
/// <remarks>Clients are identical, so the class only counts them.</remarks>
internal sealed class ClosedSource
{
    private readonly IClientClock _time;
    private readonly ArrivalClock _clock;
    private readonly Duration _span;
    private readonly Duration _clientLatency;
    private readonly Action<TransactionGroup> _submit;
    private readonly List<long> _gathered = [];
    private VirtualTime _turn;
    private long _ready;
    private TransactionGroup? _due;

    /// <summary>Starts with all clients ready.</summary>
    /// <param name="time">Provides time.</param>
    /// <param name="clock">Provides the slots.</param>
    /// <param name="clients">The number of clients; not negative.</param>
    /// <param name="span">The longest time span of a group.</param>
    /// <param name="clientLatency">Latency from client to node.</param>
    /// <param name="submit">Called with the transactions that arrive at the node.</param>
    public ClosedSource(
        IClientClock time, ArrivalClock clock, int clients, Duration span, Duration clientLatency, Action<TransactionGroup> submit)
    {
        (_time, _clock, _span, _clientLatency, _submit) = (time, clock, span, clientLatency, submit);
        _turn = clock.Next();
        _ready = clients;
        Prepare();
    }

    /// <summary>Makes clients ready to submit again after a delay.</summary>
    public void ReadyAfter(Duration delay, long clients)
    {
        if (clients > 0)
            _time.After(delay, () => OnReady(clients));
    }

    private void OnReady(long clients)
    {
        _ready += clients;
        Prepare();
    }

    private void OnDue()
    {
        TransactionGroup due = _due!;
        _due = null;
        Prepare();
        if (_clientLatency == Duration.Zero)
            _submit(due);
        else
            _time.After(_clientLatency, () => _submit(due));
    }

    private void Prepare()
    {
        if (_due is not null || _ready == 0)
            return;
        while (_turn < _time.Now)
            _turn = _clock.Next();
        if (_turn == VirtualTime.Never)
            return;
        VirtualTime first = _turn;
        Duration span = _clock.RateAt(first) > Granularity.GroupAbovePerSecond ? _span : Duration.Zero;
        VirtualTime last;
        do
        {
            _gathered.Add(_turn.Nanoseconds);
            last = _turn;
            _turn = _clock.Next();
        }
        while (_gathered.Count < _ready && span > Duration.Zero && _turn != VirtualTime.Never && _turn - first <= span);
        _ready -= _gathered.Count;
        _due = new TransactionGroup([.. _gathered]);
        _gathered.Clear();
        _time.At(last, OnDue);
    }
}
