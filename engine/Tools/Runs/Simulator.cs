using System.Diagnostics;
using Aurigraph.Capacity.Accuracy;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Accuracy;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios;
using Aurigraph.Simulation;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Events;

namespace Aurigraph.Runs;

/// <summary>Simulates scenarios, and adds real time, warnings about the file and verdicts to the results.</summary>
public static class Simulator
{
    private static readonly RunIdentity Identity = new(ThisMachine.Version, ThisMachine.Environment);

    /// <summary>Simulates a scenario.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="log">Receives all events; null for none.</param>
    /// <param name="display">Shows the progress; null for nowhere.</param>
    /// <param name="cancellation">Cancels the run. Its result is then partial.</param>
    /// <param name="observer">Receives the figures of each second as the run goes on; null for none.</param>
    public static CompletedRun Run(LoadedScenario scenario, IEventLog? log, IProgressDisplay? display, CancellationToken cancellation,
        Action<RunProgress>? observer = null)
    {
        var watch = Stopwatch.StartNew();
        SimulationOutcome outcome;
        try
        {
            using var progress = new ProgressLine(display, scenario.Experiment);
            outcome = SimulationRun.Execute(scenario.Experiment, Identity, -1, log, progress.Show + observer, cancellation);
        }
        catch (Exception)
        {
            display?.Alert("The simulation failed; replay: " +
                ReplayCommand.For(scenario.File, scenario.Experiment.Seed, scenario.Overrides));
            throw;
        }
        double seconds = watch.Elapsed.TotalSeconds;
        RunResult measured = outcome.Result;
        RunResult result = measured with
        {
            Wall = measured.Wall with { Seconds = seconds, EventsPerSecond = measured.Wall.Events / seconds },
            Warnings = Together(scenario.Reading.Warnings, measured.Warnings),
        };
        result = scenario.Diagnosed(ResultCompletion.Complete(result, scenario.Experiment));
        return new CompletedRun(RunIntervals.AddTo(result, scenario.Experiment, ErrorLedger.For(scenario.Experiment)), outcome.Blocks);
    }

    /// <summary>Runs an experiment up to the end of a block of its trace and captures the deliveries in that block as text.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="block">Index of the block, from 0.</param>
    /// <param name="end">Virtual time at which the block is complete.</param>
    /// <param name="cancellation">Cancels the run.</param>
    public static SimulationOutcome Capture(ExperimentDefinition experiment, int block, VirtualTime end, CancellationToken cancellation)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        return SimulationRun.Execute(experiment, Identity, block, null, Progress, over.Token);

        void Progress(RunProgress progress)
        {
            if (progress.Time > end)
                over.Cancel();
        }
    }

    /// <summary>Combines the warnings about the file with those of the run, without duplicates.</summary>
    private static IReadOnlyList<Warning> Together(IReadOnlyList<ScenarioWarning> foreseen, IReadOnlyList<Warning> seen) =>
        [.. foreseen.Select(w => new Warning(w.Code, w.Text))
            .Union(seen.Where(w => w.Code != "batching.never-full" || foreseen.All(f => f.Code != "batching.never-fills")))];
}
