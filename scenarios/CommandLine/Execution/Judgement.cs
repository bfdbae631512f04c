using Aurigraph.Measurement;
using Aurigraph.Reports.Thresholds;

namespace Aurigraph.CommandLine.Execution;

/// <summary>Derives the exit code from the result of a run. Pure.</summary>
internal static class Judgement
{
    /// <summary>Returns the exit code. The order of precedence is a safety violation, a lost host or lost history, a
    /// cancellation, and a failed threshold.</summary>
    public static int Of(RunResult result)
    {
        if (result.Safety.Violations.Count > 0)
            return ExitCode.Violation;
        if (result.Cluster.Any(h => h.LostAtMs is not null) || result.LostHistory is not null)
            return ExitCode.Failed;
        return result.Partial ? ExitCode.Cancelled : ThresholdEvaluator.ExitCode(result);
    }
}
