using System.Runtime.InteropServices;
using Aurigraph.Experiment;
using Aurigraph.Node.Batches;
using Aurigraph.Units;
using Aurigraph.Worlds.Load;

namespace Aurigraph.Worlds.Clients;

/// <summary>Submits the transactions of one node when they are due (open load). Above 10,000 per second it submits them in groups, when the
/// last of a group is due; each keeps its own scheduled time. A group spans at most a quarter of min(quantum, maxDelay / 10), which changes
/// no percentile by 1 %.
/// <para>For this project's node, the number of submissions matters. They then follow the load driver, which pauses after
/// each and submits what has become due meanwhile.</para></summary>
internal sealed class ArrivalSource
{
    private readonly IClientClock _time;
    private readonly Action _fire;
    private readonly ArrivalClock _clock;
    private readonly Duration _span;
    private readonly Duration _clientLatency;
    private readonly Action<TransactionGroup> _submit;
    private readonly List<long> _gathered = [];
    private readonly Duration? _pause;
    private VirtualTime _pauseEnds;
    private VirtualTime _next;
    private TransactionGroup? _due;

    public ArrivalSource(
        IClientClock time, ArrivalClock clock, Duration span, Duration? pause, Duration clientLatency, Action<TransactionGroup> submit)
    {
        _pause = pause;
        (_time, _fire) = (time, Fire);
        _clock = clock;
        _span = span;
        _clientLatency = clientLatency;
        _submit = submit;
        _next = clock.Next();
        Prepare();
    }

    private void Fire()
    {
        TransactionGroup due = _due!;
        Prepare();
        _submit(due);
    }

    private void Prepare()
    {
        _due = null;
        if (_next == VirtualTime.Never)
            return;
        VirtualTime first = _next;
        Duration span = _pause is not null ? _pauseEnds - first
            : _clock.RateAt(first) > Granularity.GroupAbovePerSecond ? _span : Duration.Zero;
        _gathered.Add(first.Nanoseconds);
        _next = span > Duration.Zero ? _clock.NextAfter(first + span, _gathered) : _clock.Next();
        var last = new VirtualTime(_gathered[^1]);
        if (_pause is { } pause)
        {
            last = VirtualTime.Max(last, _pauseEnds);
            _pauseEnds = last + pause;
        }
        _due = new TransactionGroup(CollectionsMarshal.AsSpan(_gathered).ToArray());
        _gathered.Clear();
        _time.At(last + _clientLatency, _fire);
    }
}
