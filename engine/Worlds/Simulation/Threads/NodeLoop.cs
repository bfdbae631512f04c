using Aurigraph.Experiment;
using Aurigraph.Simulation.Cores;
using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Threads;

/// <summary>
/// The event loop of one node: a single thread for its messages, timers and short jobs.
/// <para>Model. The loop works in turns. A turn takes what waits, in order, up to a quantum of CPU time, and runs on one core. Its work
/// completes together at its end. Longer work continues behind what waits, as a socket is read piece by piece. A loop without work sleeps.
/// New work then waits for <see cref="NodeCost.WakeUpLatency"/>, and the turn costs a wake-up. So the busier a loop is, the less it pays
/// for each message. If its handlers leave less work than <see cref="Granularity.Resolution"/>, the next turn pays for that.</para>
/// <para>The queue has no limit of its own: a connection, a writer and a job are in it at most once.</para>
/// </summary>
internal sealed class NodeLoop(Kernel kernel, CorePool cores, int node, Duration quantum, WorkMeter meter, ProcessCode code)
    : IKernelEvent
{
    private readonly Queue<Piece> _waiting = new();
    private readonly List<Piece> _turn = [];
    private readonly Duration _latency = WorkMeter.Time(meter.Costs.Of(NodeCost.WakeUpLatency));
    private readonly long _debtMax = Granularity.Resolution(quantum).Nanoseconds;
    private readonly BookedTime _work = new();
    private VirtualTime _sleepsSince;
    private bool _isAwake;
    private double _owed;

    // The part of what is owed that pays for waking.
    private double _waking;

    // Events carry it, so that those from before a crash do nothing. Its lowest bit is free to mark the end of a turn.
    private long _life;

    /// <summary>Counts the node's work.</summary>
    public WorkMeter Meter => meter;

    /// <summary>The current time.</summary>
    public VirtualTime Now => kernel.Now;

    /// <summary>The CPU time that was charged since the last turn began, and that the next one pays at once.</summary>
    public double OwedNanoseconds => _owed;

    /// <summary>The CPU time of its turns so far, without wake-ups, which a saturated loop does not pay.</summary>
    public Duration Work => _work.DoneBy(RunningTime);

    /// <summary>The time for which the threads of its process could run so far: the current time, less that of collections.</summary>
    public VirtualTime RunningTime => code.RunningTime(kernel.Now);

    /// <summary>Queues work whose effect waits for it.</summary>
    /// <param name="cost">CPU time; not negative.</param>
    /// <param name="completion">Fires at the end of the turn that completes the work.</param>
    /// <param name="argument">Passed to the completion.</param>
    public void Add(Duration cost, IKernelEvent completion, long argument = 0)
    {
        _waiting.Enqueue(new Piece(cost.Nanoseconds, completion, argument));
        Wake(atOnce: true);
    }

    /// <summary>Charges work that the node has already done in a handler. What it sends next waits for it.</summary>
    /// <param name="nanoseconds">CPU time; not negative.</param>
    public void Charge(double nanoseconds)
    {
        _owed += nanoseconds;
        if (_owed > _debtMax || kernel.Now != _sleepsSince)
            Wake(atOnce: false);
    }

    /// <summary>Drops all work, because the node has crashed.</summary>
    public void Clear()
    {
        _life += 2;
        _waiting.Clear();
        _turn.Clear();
        _work.Cancel(RunningTime);
        (_isAwake, _owed, _waking, _sleepsSince) = (false, 0, 0, kernel.Now);
    }

    /// <summary>A turn begins or ends.</summary>
    public void Fire(long argument)
    {
        if (argument == _life)
            BeginTurn();
        else if (argument == _life + 1)
            EndTurn();
    }

    /// <summary>Makes sure that a turn follows.</summary>
    /// <param name="atOnce">Whether a loop that slept may begin before the handlers of this instant have run.</param>
    private void Wake(bool atOnce)
    {
        if (_isAwake)
            return;
        _isAwake = true;
        if (kernel.Now == _sleepsSince)
        {
            kernel.Post(this, _life); // The work follows from the last turn, so the loop has not slept.
            return;
        }
        _waking = meter.Cost(NodeCost.WakeUp, 1, isOnLoop: true)
            + meter.ColdCost(NodeCost.ColdWakeUp, code.Warmth.Run(kernel.Now), isOnLoop: true);
        _owed += _waking;
        if (atOnce && _latency == Duration.Zero)
            BeginTurn();
        else
            kernel.PostAfter(_latency, this, _life);
    }

    private void BeginTurn()
    {
        long room = quantum.Nanoseconds;
        long cost = (long)Math.Round(_owed);
        _owed = 0;
        for (int left = Math.Min(Granularity.TurnPiecesMax, _waiting.Count); left > 0 && room > 0; left--)
        {
            Piece piece = _waiting.Dequeue();
            long paid = Math.Min(piece.Cost, room);
            (room, cost) = (room - paid, cost + paid);
            if (paid == piece.Cost)
                _turn.Add(piece);
            else
                _waiting.Enqueue(piece with { Cost = piece.Cost - paid });
        }
        if (code.Uncompiled > 0)
            cost += (long)meter.Cost(NodeCost.UncompiledPerMessage, _turn.Count * code.Uncompiled, isOnLoop: true);
        _work.Book(RunningTime, new Duration(cost) - WorkMeter.Time(_waking));
        _waking = 0;
        cores.Submit(CoreClass.Handler, node, new Duration(cost), this, _life + 1);
    }

    private void EndTurn()
    {
        long life = _life;
        for (int i = 0; i < _turn.Count; i++)
            _turn[i].Completion.Fire(_turn[i].Argument);
        if (life != _life)
            return;
        _turn.Clear();
        (_isAwake, _sleepsSince) = (false, kernel.Now);
        // Behind the handlers of this turn, so that the next one takes what they send.
        if (_waiting.Count > 0 || _owed > _debtMax)
            Wake(atOnce: false);
    }

    private readonly record struct Piece(long Cost, IKernelEvent Completion, long Argument);
}
