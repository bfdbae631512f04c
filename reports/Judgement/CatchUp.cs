using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Judgement;

/// <summary>Says how long nodes took to catch up after the last restart of a run.</summary>
internal static class CatchUp
{
    /// <summary>A node that is less than this far behind has caught up.</summary>
    private const double LagMsMax = 1_000;

    /// <summary>A sentence with a space before it. Empty if no node was behind after a restart, and if one stayed behind while the load
    /// lasted, which has its own finding.</summary>
    public static string Sentence(RunResult result)
    {
        double loadEnd = result.Timeline.Where(row => row.OfferedTps > 0).Select(row => row.Second + row.Seconds).DefaultIfEmpty().Max();
        double? restart = result.Faults.Where(fault => fault.Kind == Fault.NameOf(typeof(CrashFault)) && fault.EndMs < 1e3 * loadEnd)
            .Max(fault => (double?)fault.EndMs / 1e3);
        // A row has the lag at its end, so the nodes have caught up by the end of the next one.
        double? caughtUp = result.Resources.SelectMany(series => series.Rows)
            .Where(row => row.LagMs > LagMsMax * result.Slowdown && row.Second + row.Seconds > restart)
            .Max(row => (double?)row.Second + (2 * row.Seconds));
        return caughtUp <= loadEnd && result.Stranded is null
            ? $" All nodes had caught up {NumberFormat.Span(Math.Ceiling(caughtUp.Value - restart!.Value))} after the restart." : "";
    }
}
