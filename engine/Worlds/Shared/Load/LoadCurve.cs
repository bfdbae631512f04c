using Aurigraph.Experiment;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Load;

/// <summary>Computes the offered rate of all nodes over time from the load stages and a burst pattern or trace.</summary>
public static class LoadCurve
{
    /// <summary>Returns intervals in which the rate changes linearly, contiguous from 0.</summary>
    public static IReadOnlyList<LoadStage> Of(Workload workload)
    {
        if (workload.Burst is { } burst)
            return Scaled(workload.Stages, Bursts(burst));
        return workload.Trace is { } trace
            ? Scaled(workload.Stages, Trace(trace, workload.TraceStep.Nanoseconds, workload.Stages[^1].End)) : workload.Stages;
    }

    /// <summary>Multiplies the stages by piecewise constant factors. The factors must cover the whole length of the stages.</summary>
    private static List<LoadStage> Scaled(IReadOnlyList<LoadStage> stages, IEnumerable<(Duration End, double Factor)> factors)
    {
        var pieces = new List<LoadStage>();
        using IEnumerator<(Duration End, double Factor)> factor = factors.GetEnumerator();
        factor.MoveNext();
        foreach (LoadStage stage in stages)
        {
            for (Duration start = stage.Start; start < stage.End; start = pieces[^1].End)
            {
                while (factor.Current.End <= start)
                    factor.MoveNext();
                var end = Duration.Min(stage.End, factor.Current.End);
                pieces.Add(new LoadStage(
                    start, end, RateAt(stage, start, factor.Current.Factor), RateAt(stage, end, factor.Current.Factor)));
            }
        }
        return pieces;
    }

    private static Rate RateAt(LoadStage stage, Duration at, double factor)
    {
        double part = (double)(at - stage.Start).Nanoseconds / (stage.End - stage.Start).Nanoseconds;
        double rate = stage.From == stage.To
            ? stage.From.PerSecond
            : stage.From.PerSecond + ((stage.To.PerSecond - stage.From.PerSecond) * part);
        return new Rate(rate * factor);
    }

    private static IEnumerable<(Duration End, double Factor)> Bursts(Burst burst)
    {
        double low = Math.Max(0, ((burst.On + burst.Off).Nanoseconds - (burst.Factor * burst.On.Nanoseconds)) / burst.Off.Nanoseconds);
        for (Duration begin = Duration.Zero; ; begin += burst.On + burst.Off)
        {
            yield return (begin + burst.On, burst.Factor);
            yield return (begin + burst.On + burst.Off, low);
        }
    }

    /// <summary>The values of the trace, one per step of nanoseconds, relative to their mean over the load time. The last step may count
    /// only in part.</summary>
    private static IEnumerable<(Duration End, double Factor)> Trace(IReadOnlyList<double> values, long step, Duration loadTime)
    {
        double sum = 0;
        for (int i = 0; i < values.Count && i * step < loadTime.Nanoseconds; i++)
            sum += values[i] * Math.Min(1, (double)(loadTime.Nanoseconds - (i * step)) / step);
        double mean = sum / (loadTime.Nanoseconds / (double)step);
        // A step is rounded to nanoseconds, so the steps may end just before the load does.
        for (int i = 0; i < values.Count; i++)
            yield return (i + 1 < values.Count ? new Duration((i + 1) * step) : loadTime, values[i] / mean);
    }
}
