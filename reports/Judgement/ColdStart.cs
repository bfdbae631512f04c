using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Reports.Judgement;

/// <summary>Finds the backlog that live nodes build while they compile their code, if it lasts into the window. Their finality then says
/// how they start, and not how they run.</summary>
internal static class ColdStart
{
    /// <summary>Code of the warning.</summary>
    public const string WarningCode = "live.cold-start";

    // Guesses: a second has a backlog if its median finality is this many times the best one of the window, and this much longer.
    private const double SlowFactor = 3;
    private const double SlowMs = 50;

    /// <summary>A backlog that ends with a load this much lower has another cause than the start.</summary>
    private const double LighterLoad = 0.67;

    /// <summary>The warning; null unless every second from the first load until some second of the window was slow, without a
    /// fault.</summary>
    public static Warning? Of(RunResult result, ExperimentDefinition experiment)
    {
        TimelineRow[] loaded = [.. result.Timeline.Where(row => row.FinalityP50 is not null && row.Second < experiment.LoadTime.Seconds)];
        double? best = loaded.Where(row => row.Second >= experiment.Warmup.Seconds).Min(row => row.FinalityP50);
        if (result.Mode != "live" || best is null)
            return null;
        TimelineRow[] slow = [.. loaded.TakeWhile(row => row.FinalityP50 > (SlowFactor * best) + SlowMs)];
        if (slow is not [.., var last] || last.Second < experiment.Warmup.Seconds)
            return null;
        TimelineRow caughtUp = loaded[slow.Length];
        bool hasOtherCause = result.Faults.Any(fault => fault.StartMs < caughtUp.Second * 1e3)
            || caughtUp.OfferedTps < LighterLoad * slow.Max(row => row.OfferedTps);
        return hasOtherCause ? null : new Warning(WarningCode,
            $"The nodes needed {Duration.FromSeconds(caughtUp.Second)} to compile their code and catch up, and finality includes that. "
            + $"Set `warmup` to {Duration.FromSeconds(Math.Ceiling(caughtUp.Second * 1.5))} or more.");
    }
}
