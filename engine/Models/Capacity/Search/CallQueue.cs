using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Search;

/// <summary>The queue in which long calls wait for each other, because batches execute in order. It leaves out all other work, so it can
/// play far more calls than a simulation meets, by Lindley's recursion. Its result is the same every time.</summary>
/// <param name="load">Gives the bursts and the trace.</param>
/// <param name="tps">The mean rate of the load, transactions per second; above 0.</param>
/// <param name="kinds">At least one kind of call, with its share of the transactions and the seconds for which it holds up others.</param>
internal sealed class CallQueue(Workload load, double tps, IReadOnlyList<(double Share, double Seconds)> kinds)
{
    /// <summary>Even if only one call in a thousand does harm, the result is then accurate to about a tenth.</summary>
    private const int Calls = 200_000;

    private readonly WorstStretch _stretch = WorstStretch.Of(load);
    private readonly double _callShare = kinds.Sum(kind => kind.Share);

    /// <summary>The share of the load, 0 to 1, that arrives while the calls hold a node back by more than a time.</summary>
    /// <param name="seconds">The time; not negative.</param>
    /// <param name="executions">How many nodes execute a call one after the other, including the node in question; at least 1.</param>
    public double ShareHeldUp(double seconds, int executions)
    {
        var draws = new SeededGenerator(1);
        (double now, double freeAt, double heldUp) = (0, 0, 0);
        for (int call = 0; call < Calls; call++)
        {
            now = NextArrival(now, draws);
            double takes = NextDuration(draws), endsAt = Math.Max(now, freeAt) + takes;
            double overdue = endsAt + ((executions - 1) * takes) - now - seconds;
            // The time until the end of the call before it has been counted with that call.
            heldUp += Math.Clamp(overdue, 0, endsAt - freeAt) * tps * FactorAt(now);
            freeAt = endsAt;
        }
        return Math.Min(1, heldUp / (Calls / _callShare));
    }

    /// <summary>Draws arrivals at the highest rate, and keeps each with the chance that gives the rate at its time.</summary>
    private double NextArrival(double now, SeededGenerator draws)
    {
        double highest = (load.Burst?.Factor ?? 1) * _stretch.Factors[0];
        do
            now += draws.NextStandardExponential() / (tps * _callShare * highest);
        while (draws.NextDouble() * highest >= FactorAt(now));
        return now;
    }

    private double NextDuration(SeededGenerator draws)
    {
        double drawn = draws.NextDouble() * _callShare;
        int kind = 0;
        while (kind < kinds.Count - 1 && drawn >= kinds[kind].Share)
            drawn -= kinds[kind++].Share;
        return kinds[kind].Seconds;
    }

    /// <summary>The rate at a time in seconds, relative to the mean rate.</summary>
    private double FactorAt(double time)
    {
        double ofTrace = _stretch.Factors[(int)(time / _stretch.Step.Seconds % _stretch.Factors.Count)];
        if (load.Burst is not { } burst)
            return ofTrace;
        (double on, double off) = (burst.On.Seconds, burst.Off.Seconds);
        return ofTrace * (time % (on + off) < on ? burst.Factor : (on + off - (on * burst.Factor)) / off);
    }
}
