using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Simulation;
using Aurigraph.Worlds;

namespace Aurigraph.Runs.Jobs;

/// <summary>Simulates an experiment and evaluates its thresholds. The result says nothing about the machine that computed it.</summary>
/// <param name="Experiment">The experiment.</param>
public sealed record SimulationJob(ExperimentDefinition Experiment) : IJob<RunResult>
{
    private static readonly RunIdentity Anywhere = new(ThisMachine.Version, new MachineEnvironment("", "", 0, ""));

    /// <inheritdoc/>
    public RunResult Run(CancellationToken cancellation)
    {
        RunResult result = SimulationRun.Execute(Experiment, Anywhere, null, cancellation).Result;
        cancellation.ThrowIfCancellationRequested();
        return ResultCompletion.Complete(result, Experiment);
    }
}
