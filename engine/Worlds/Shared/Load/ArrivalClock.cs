using System.Runtime.CompilerServices;
using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Load;

/// <summary>Computes when the transactions of one node are due. Arrivals at unit rate, with exponential or equal gaps, are mapped through
/// the inverse of the integrated offered rate. This is exact for ramps and needs no thinning.</summary>
public sealed class ArrivalClock
{
    private readonly LoadStage[] _stages;
    private readonly double _share;
    private readonly ArrivalProcess _process;
    private readonly SeededGenerator _generator;
    private int _stage;
    private long _start;
    private long _end;
    private double _seconds;
    private double _from;
    private double _to;
    private double _expected;
    private double _arrivedBefore;
    private double _next;

    /// <summary>Creates the arrivals of one node.</summary>
    /// <param name="stages">The offered rate of all nodes over time; contiguous from 0.</param>
    /// <param name="share">This node's share of the rate.</param>
    /// <param name="process">The distribution of the gaps between arrivals.</param>
    /// <param name="phase">For equal gaps: the first arrival, in gaps after the start. Differs between nodes, so that they do not all get
    /// transactions at the same moments.</param>
    /// <param name="generator">Source of random gaps.</param>
    public ArrivalClock(IReadOnlyList<LoadStage> stages, double share, ArrivalProcess process, double phase, SeededGenerator generator)
    {
        _stages = stages as LoadStage[] ?? [.. stages];
        _share = share;
        _process = process;
        _generator = generator;
        _next = _process == ArrivalProcess.Constant ? phase : generator.NextStandardExponential();
        EnterStage();
    }

    /// <summary>Returns the next due time, in ascending order, or <see cref="VirtualTime.Never"/> once the load has ended.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public VirtualTime Next()
    {
        while (_stage < _stages.Length)
        {
            double wanted = _next - _arrivedBefore;
            if (wanted <= _expected && _expected > 0)
            {
                double offset = _from == _to ? Math.Min(_seconds, wanted / _from) : Invert(_from, _to, _seconds, wanted);
                _next += _process == ArrivalProcess.Constant ? 1 : _generator.NextStandardExponential();
                return new VirtualTime(_start + (long)(offset * 1e9));
            }
            _arrivedBefore += _expected;
            _stage++;
            EnterStage();
        }
        return VirtualTime.Never;
    }

    /// <summary>Adds the next due times up to a limit to a list, in nanoseconds, and returns the first later one.</summary>
    public VirtualTime NextAfter(VirtualTime limit, List<long> earlier)
    {
        ArgumentNullException.ThrowIfNull(earlier);
        if (_from == _to && _expected > 0 && _stage < _stages.Length)
            AddAtSteadyRate(limit.Nanoseconds, earlier);
        VirtualTime next;
        while ((next = Next()) <= limit)
            earlier.Add(next.Nanoseconds);
        return next;
    }

    /// <summary>Leaves out the arrivals before an instant, in a time that does not depend on their number.</summary>
    /// <returns>How many they are. With random gaps, this is their expected number.</returns>
    public long SkipUntil(VirtualTime time)
    {
        double arrived = _arrivedBefore;
        foreach (LoadStage stage in _stages.AsSpan(_stage))
        {
            double length = (stage.End - stage.Start).Seconds;
            double passed = Math.Min(length, (time.Nanoseconds - stage.Start.Nanoseconds) / 1e9);
            if (passed < 0)
                break;
            if (passed == 0)
                continue;
            double rateThen = stage.From.PerSecond + ((stage.To.PerSecond - stage.From.PerSecond) * passed / length);
            arrived += (stage.From.PerSecond + rateThen) / 2 * _share * passed;
        }
        double skipped = Math.Max(0, Math.Ceiling(arrived - _next));
        _next += skipped;
        return (long)skipped;
    }

    /// <summary>Does what <see cref="Next"/> does within a stage of constant rate. This loop runs once per transaction, for
    /// seconds before the method has had enough calls to be optimised.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddAtSteadyRate(long limit, List<long> earlier)
    {
        double next = _next;
        for (double offset; (offset = (next - _arrivedBefore) / _from) < _seconds && next - _arrivedBefore <= _expected;)
        {
            long due = _start + (long)(offset * 1e9);
            if (due > limit)
                break;
            earlier.Add(due);
            next += _process == ArrivalProcess.Constant ? 1 : _generator.NextStandardExponential();
        }
        _next = next;
    }

    private void EnterStage()
    {
        _end = long.MinValue;
        if (_stage == _stages.Length)
            return;
        LoadStage stage = _stages[_stage];
        (_start, _end) = (stage.Start.Nanoseconds, stage.End.Nanoseconds);
        _seconds = (stage.End - stage.Start).Seconds;
        _from = stage.From.PerSecond * _share;
        _to = stage.To.PerSecond * _share;
        _expected = (_from + _to) / 2 * _seconds;
    }

    /// <summary>Returns the rate of this node, in transactions per second, at a time not before the last due time.</summary>
    public double RateAt(VirtualTime time)
    {
        if (_from == _to && time.Nanoseconds < _end)
            return _from;
        for (int i = _stage; i < _stages.Length; i++)
        {
            LoadStage stage = _stages[i];
            if (time.Nanoseconds < stage.End.Nanoseconds)
            {
                double part = (double)(time.Nanoseconds - stage.Start.Nanoseconds) / Math.Max(1, (stage.End - stage.Start).Nanoseconds);
                return (stage.From.PerSecond + ((stage.To.PerSecond - stage.From.PerSecond) * part)) * _share;
            }
        }
        return 0;
    }

    /// <summary>Solves from t + (to - from) t^2 / (2 seconds) = count for t, in a form that avoids cancellation.</summary>
    private static double Invert(double from, double to, double seconds, double count)
    {
        double slope = (to - from) / seconds;
        double root = Math.Sqrt(Math.Max(0, (from * from) + (2 * slope * count)));
        double sum = from + root;
        return sum <= 0 ? seconds : Math.Min(seconds, 2 * count / sum);
    }
}
