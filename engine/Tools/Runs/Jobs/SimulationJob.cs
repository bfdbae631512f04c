using Aurigraph.Capacity.SteadyStates;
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

    /// <summary>When the run may end early, with a partial result. The instant depends only on the experiment.</summary>
    public EarlyEnd End { get; init; }

    /// <inheritdoc/>
    public RunResult Run(CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Func<RunProgress, bool>? mayEnd = RunWatch.For(End, Experiment);
        RunResult result = SimulationRun.Execute(Experiment, Anywhere, mayEnd is null ? null : Watch, stop.Token).Result;
        cancellation.ThrowIfCancellationRequested();
        return ResultCompletion.Complete(result, Experiment);

        void Watch(RunProgress progress)
        {
            if (mayEnd(progress))
                stop.Cancel();
        }
    }
}
