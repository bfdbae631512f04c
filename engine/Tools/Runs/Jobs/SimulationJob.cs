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

    /// <summary>When the run may end early.</summary>
    public EarlyEnd End { get; init; } = EarlyEnd.Never;

    /// <inheritdoc/>
    public RunResult Run(CancellationToken cancellation)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var recovery = new RecoveryWatch(Experiment);
        RunResult result = End.Probe is { } length
            ? SimulationRun.Sample(Experiment, Anywhere, length.Looks(), ProbeLength.StepMax, IsEnough, stop.Token)
            : SimulationRun.Execute(Experiment, Anywhere, End.AfterRecovery ? Watch : null, stop.Token).Result;
        cancellation.ThrowIfCancellationRequested();
        return ResultCompletion.Complete(result, End.Probe is null ? Experiment : ProbeLength.AsRun(Experiment, result));

        bool IsEnough(RunResult soFar)
        {
            SteadyVerdict verdict = SteadyState.Judge(Experiment, ResultCompletion.Complete(soFar, Experiment), End.Probe);
            // Nobody needs to know when the backlog of a failed load would be final.
            if (verdict is { IsDoubtful: false, Outcome: not SteadyOutcome.Sustained })
                stop.Cancel();
            return !verdict.IsDoubtful;
        }

        void Watch(RunProgress progress)
        {
            if (recovery.HasRecoveredAt(progress))
                stop.Cancel();
        }
    }
}
