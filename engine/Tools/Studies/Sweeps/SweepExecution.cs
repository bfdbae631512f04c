using System.Text.Json.Nodes;
using Aurigraph.Experiment.Sweeps;
using Aurigraph.Reports.Sweeps;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Testbed.Workers;
using Aurigraph.Units;

namespace Aurigraph.Studies.Sweeps;

/// <summary>Runs a sweep.</summary>
public static class SweepExecution
{
    /// <summary>Runs each distinct job once, and returns the results in the order of the plan.</summary>
    /// <param name="plan">The sweep.</param>
    /// <param name="runner">Runs the jobs.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="cancellation">Ends the sweep early. The result then has the completed runs.</param>
    /// <exception cref="JobFailedException">A run failed.</exception>
    /// <exception cref="ClusterException">No worker joined in time.</exception>
    public static async Task<SweepResult> RunAsync(
        SweepPlan plan, IJobRunner runner, IProgressDisplay? display, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(plan);
        using IProgressTask? progress = display?.Begin(plan.Name);
        List<SweptRun> done = [];
        int rows = 0;
        Lock gate = new();
        // The unchanged scenario has the number 0. It comes first, so that a cancelled sweep can compare its rows.
        (int Number, PlannedRun Run)[] all = [.. plan.Unchanged.Select(r => (0, r)), .. plan.Runs.Select((r, i) => (i + 1, r))];
        try
        {
            // Drawn values may round to the same scenario.
            await JobGroup.AllAsync(all.GroupBy(r => new SweepJob(r.Run.Scenario)), async (alike, stop) =>
            {
                JsonObject summary = await SummaryAsync(runner, alike.Key, plan, alike.Last().Run, stop).ConfigureAwait(false);
                string job = JobIdentity.Of(alike.Key);
                lock (gate)
                {
                    done.AddRange(alike.Select(r => new SweptRun(r.Number, r.Run, job, summary)));
                    rows += alike.Count(r => r.Number > 0);
                    progress?.Show((double)done.Count / all.Length, $"{rows} of {Counted.Of(plan.Runs.Count, "run")}",
                        [new("runs", $"{rows}"), new("of", $"{plan.Runs.Count}")]);
                }
                return summary;
            }, cancellation).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            // The completed runs are reported, and the others follow when the sweep is run again.
        }
        return new SweepResult(plan, ProgramBuild.Current, [.. done.Where(r => r.Number > 0).OrderBy(r => r.Number)])
        {
            Unchanged = [.. done.Where(r => r.Number == 0).OrderBy(r => r.Run.Seed)],
        };
    }

    private static async Task<JsonObject> SummaryAsync(
        IJobRunner runner, SweepJob job, SweepPlan plan, PlannedRun run, CancellationToken cancellation)
    {
        try
        {
            return await runner.RunAsync(job, cancellation).ConfigureAwait(false);
        }
        catch (Exception problem)
            when (problem is not (OperationCanceledException or ClusterException or IOException or UnauthorizedAccessException))
        {
            throw new JobFailedException($"A run of the sweep failed; replay: {Replay(plan, run)}", problem);
        }
    }

    /// <summary>The command that repeats one run of a sweep, with a full report.</summary>
    public static string Replay(SweepPlan plan, PlannedRun run) => ReplayCommand.For(plan.ScenarioFile, run.Seed, plan.Overrides(run));
}
