using Aurigraph.Measurement;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Testbed;
using Aurigraph.Testbed.Sessions;

namespace Aurigraph.Studies.Accuracy;

/// <summary>Simulates in this process and runs live on this machine, one run at a time, so that nothing disturbs a measurement.</summary>
/// <param name="output">Folder in which nodes keep their files during a run.</param>
/// <param name="display">Shows the progress.</param>
/// <param name="cancellation">Cancels the runs.</param>
public sealed class LedgerWorlds(string output, IProgressDisplay display, CancellationToken cancellation) : ILedgerWorlds
{
    private int _runs;

    /// <inheritdoc/>
    public RunResult Project(LoadedScenario scenario) => new SimulationJob(scenario.Experiment).Run(cancellation);

    /// <inheritdoc/>
    public RunResult Measure(LoadedScenario scenario)
    {
        if (LiveSession.Refusals(scenario) is [var refusal, ..])
            throw new PredictionException(refusal);
        // A failed run leaves the files that its error names, so each run has a folder of its own.
        string folder = Path.GetFullPath(Path.Combine(output, FormattableString.Invariant($".ledger-{Environment.ProcessId}-{++_runs}")));
        try
        {
            var live = new LiveArguments(InProcess: false, null, null);
            RunResult result = LiveSession.Run(new LiveRequest(scenario, folder, live, display) { NodeFolder = folder }, cancellation);
            cancellation.ThrowIfCancellationRequested();
            return result.Partial ? throw new PredictionException("the live run ended early") : result;
        }
        catch (LiveRunException problem)
        {
            cancellation.ThrowIfCancellationRequested();
            throw new PredictionException(problem.Message);
        }
    }
}
