using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation.Actors;
using Aurigraph.Simulation.Ledgers;
using Aurigraph.Simulation.Profiling;
using Aurigraph.Simulation.Recording;
using Aurigraph.Simulation.Threads;
using Aurigraph.Simulation.World;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Clients.Operations;
using Aurigraph.Worlds.Events;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Simulation;

/// <summary>Runs an experiment in the virtual world. The same experiment, seed and version give the same trace and figures on every
/// machine.</summary>
public static class SimulationRun
{
    private static readonly Duration Step = Duration.FromMilliseconds(10);

    /// <summary>Runs an experiment: the load, then a drain until nothing is in flight, all live nodes agree and no change of members is
    /// pending, or until the drain limit.</summary>
    /// <param name="experiment">The experiment to run.</param>
    /// <param name="identity">Version and machine, copied into the result.</param>
    /// <param name="progress">Called after each slice of the load, and after each second of it with its figures; may be null.</param>
    /// <param name="cancellation">Ends the run early. The result then holds what was measured so far and is marked partial.</param>
    public static SimulationOutcome Execute(
        ExperimentDefinition experiment, RunIdentity identity, Action<RunProgress>? progress = null,
        CancellationToken cancellation = default) =>
        Execute(experiment, identity, -1, null, progress, cancellation);

    /// <summary>As the other overload, and also keeps the deliveries of one block of the trace as text.</summary>
    /// <param name="experiment">The experiment to run.</param>
    /// <param name="identity">Version and machine, copied into the result.</param>
    /// <param name="capturedBlock">The block to capture, counted from 0; negative for none.</param>
    /// <param name="log">Receives all events; null for none.</param>
    /// <param name="progress">Called after each slice of the load, and after each second of it with its figures; may be null.</param>
    /// <param name="cancellation">Ends the run early. The result then holds what was measured so far and is marked partial.</param>
    public static SimulationOutcome Execute(
        ExperimentDefinition experiment, RunIdentity identity, int capturedBlock, IEventLog? log = null,
        Action<RunProgress>? progress = null, CancellationToken cancellation = default)
    {
        using var world = new SimulatedWorld(experiment, new Trace(capturedBlock: capturedBlock), log);
        RunResult result = Measure(world, identity, progress, cancellation);
        return new SimulationOutcome(result, world.Trace.Blocks) { Captured = world.Trace.Captured };
    }

    /// <summary>Runs an experiment only until its caller has seen enough. The window then ends, and the load goes on until all that was
    /// due in the window is settled, so that the last transactions meet the same load as the others.</summary>
    /// <param name="experiment">The experiment to run. Its window is the longest that the caller wants.</param>
    /// <param name="identity">Version and machine, copied into the result.</param>
    /// <param name="looks">The lengths of the window at which the caller looks, ascending.</param>
    /// <param name="stepMax">The longest time between two samples of the steadiness series; at least one slice.</param>
    /// <param name="isEnough">Takes the partial result so far, and returns whether the window ends.</param>
    /// <param name="cancellation">Ends the run early. The result then holds what was measured so far and is marked partial.</param>
    public static RunResult Sample(ExperimentDefinition experiment, RunIdentity identity, IEnumerable<Duration> looks, Duration stepMax,
        Func<RunResult, bool> isEnough, CancellationToken cancellation)
    {
        using var world = new SimulatedWorld(experiment, new Trace());
        world.Recorder.Transactions.Steadiness.LimitStep(stepMax);
        Queue<VirtualTime> due = new(looks.Select(length => world.Window.Start + length));
        return Measure(world, identity, Look, cancellation);

        void Look(RunProgress progress)
        {
            if (!due.TryPeek(out VirtualTime next) || progress.Time < next)
                return;
            due.Dequeue();
            if (!isEnough(new ResultBuilder(world, identity, partial: true, operations: null).BuildSoFar()))
                return;
            world.Window.Close(progress.Time);
            world.Load.CloseWindow();
            world.Usage.OnWindowClosed();
        }
    }

    /// <summary>Runs an experiment only to see whether it breaks a property. This is faster than to measure it as well.</summary>
    /// <param name="experiment">The experiment to run.</param>
    /// <param name="log">Receives all events; null for none.</param>
    /// <param name="cancellation">Ends the run early.</param>
    /// <returns>The violations, the length of the run in virtual time, and its <see cref="ResumptionJudge.LongestWait"/>.</returns>
    public static (IReadOnlyList<string> Violations, Duration Length, double LongestWait) Check(
        ExperimentDefinition experiment, IEventLog? log, CancellationToken cancellation)
    {
        CheckedRun run = Examine(experiment, log, cancellation);
        return (run.Violations, run.Length, run.LongestWait);
    }

    /// <summary>Like <see cref="Check"/>, and also says what became of the transactions.</summary>
    public static CheckedRun Examine(ExperimentDefinition experiment, IEventLog? log, CancellationToken cancellation)
    {
        using var world = new SimulatedWorld(experiment, new Trace(), log);
        Run(world, null, cancellation);
        LossAudit.Run(world);
        ApplicationAudit? calls = world.Full?.Application;
        IReadOnlyList<KindOutcomes> outcomes = calls?.GeneratedOutcomes is { } generated
            ? OutcomeRecorder.FiguresOf(generated, experiment.Workload.Mix) : world.Recorder.Outcomes.Figures(experiment.Workload.Mix);
        return new CheckedRun([.. world.Recorder.Safety.Violations], world.Kernel.Now - VirtualTime.Zero,
            world.Resumption?.LongestWait ?? 0, outcomes, calls?.Warning)
        {
            ChangedCalls = calls?.ChangedCalls ?? 0,
        };
    }

    /// <summary>Runs an experiment and counts the work of its nodes.</summary>
    /// <param name="experiment">The experiment to run. Its cost table must describe this project's node.</param>
    /// <param name="identity">Version and machine, copied into the result.</param>
    /// <param name="cancellation">Cancels the run.</param>
    /// <returns>The result, and the work from the start until the measurement window begins and until it ends.</returns>
    /// <exception cref="ArgumentException">The cost table has no <see cref="CostTable.Node"/>.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    public static (RunResult Result, CountedWork AtStart, CountedWork AtEnd) Count(
        ExperimentDefinition experiment, RunIdentity identity, CancellationToken cancellation)
    {
        if (!experiment.Costs.Node.IsStated)
            throw new ArgumentException("Work is counted only with the costs of a running node.", nameof(experiment));
        using var world = new SimulatedWorld(experiment, new Trace());
        CountedWork start = world.CountWork(), end = start;
        (bool complete, _) = Run(world, Read, cancellation);
        cancellation.ThrowIfCancellationRequested();
        return (new ResultBuilder(world, identity, partial: !complete, null).Build(), start, end);

        void Read(RunProgress progress)
        {
            if (progress.Time <= world.Window.Start && progress.Time + SteadinessRecorder.Slice > world.Window.Start)
                start = world.CountWork();
            if (progress.Time == world.Window.End)
                end = world.CountWork();
        }
    }

    private static RunResult Measure(
        SimulatedWorld world, RunIdentity identity, Action<RunProgress>? progress, CancellationToken cancellation)
    {
        world.Profiler = new Profiler(world);
        (bool complete, OperationFigures? operations) = Run(world, progress, cancellation);
        bool violated = world.Recorder.Safety.Violations.Count > 0;
        return world.Profiler.AddTo(new ResultBuilder(world, identity, partial: !complete && !violated, operations).Build());
    }

    private static (bool IsComplete, OperationFigures? Operations) Run(
        SimulatedWorld world, Action<RunProgress>? progress, CancellationToken cancellation)
    {
        bool complete = Load(world, progress, cancellation)
            && (world.IsWindowCut ? AwaitWindow(world, cancellation) : Drain(world, cancellation));
        bool isDrained = complete && !world.IsWindowCut;
        world.Conservation.CheckAll();
        OperationFigures? operations = JudgeOperations(world);
        if (isDrained)
            world.Full?.CheckArchives();
        if (isDrained && world.Experiment.SafetyChecks)
            world.Recorder.Safety.Note(Ledgers.HistoryAudit.Violation(world));
        if (isDrained && world.Experiment.MustRecover)
            world.Recorder.Safety.Note(RecoveryJudge.Violation(world));
        world.Load.GiveUp();
        return (complete, operations);
    }

    private static OperationFigures? JudgeOperations(SimulatedWorld world)
    {
        if (world.Operations is null)
            return null;
        (OperationFigures figures, string? violation) =
            HistoryJudge.Judge(world.Operations, world.Experiment.SafetyChecks, world.Experiment.UndecidedFails);
        world.Recorder.Safety.Note(violation ?? (world.Full is { IsCalm: true } ? CalmAudit.Unanswered(figures) : null));
        return figures;
    }

    private static bool Load(SimulatedWorld world, Action<RunProgress>? progress, CancellationToken cancellation)
    {
        Duration slice = SteadinessRecorder.Slice;
        for (VirtualTime next = VirtualTime.Zero; next < world.Window.End;)
        {
            next = VirtualTime.Min(next + slice, world.Window.End);
            if (!Advance(world, next, cancellation))
                return false;
            if (world.Recorder.Transactions.Steadiness.OnSlice(world.Recorder.Transactions.InFlight, world.Recorder.Transactions.Final))
            {
                world.Fills.Sample();
                world.Lags.Sample();
            }
            progress?.Invoke(Progress(world));
        }
        return true;
    }

    private static RunProgress Progress(SimulatedWorld world)
    {
        VirtualTime now = world.Kernel.Now;
        bool isWhole = now.Nanoseconds % Duration.FromSeconds(1).Nanoseconds == 0;
        return new RunProgress(now)
        {
            Second = isWhole ? world.Recorder.Transactions.SecondUntil(now) : null,
            Submitted = world.Recorder.Transactions.Submitted,
            Final = world.Recorder.Transactions.Final,
            Faults = world.Faults.TakeFired(),
        };
    }

    /// <summary>Runs until all transactions and queries of the window have their answers, but at most for the time of a drain.</summary>
    private static bool AwaitWindow(SimulatedWorld world, CancellationToken cancellation)
    {
        VirtualTime limit = world.Kernel.Now + world.Experiment.Drain;
        // What was due at the very end has not reached a node yet.
        bool goesOn = Advance(world, world.Kernel.Now + SteadinessRecorder.Slice + world.Experiment.Workload.ClientLatency, cancellation);
        while (goesOn && world.Kernel.Now < limit && IsAwaited(world.Kernel.Now))
            goesOn = Advance(world, world.Kernel.Now + SteadinessRecorder.Slice, cancellation);
        return goesOn;

        bool IsAwaited(VirtualTime now) =>
            world.Recorder.Transactions.Unfinished(now).Count > 0 || world.Recorder.Queries.Figures(now).Latency.Unfinished > 0;
    }

    private static bool Drain(SimulatedWorld world, CancellationToken cancellation)
    {
        foreach (SimulatedNode node in world.Nodes)
            node.EndLoad();
        do
        {
            if (!Settle(world, cancellation))
                return false;
        }
        while (world.Closing is { } closing && IsSettled(world) && closing.TakeStep());
        return true;
    }

    /// <summary>Runs until the world has settled, but at most for the time of a drain. The last transactions are a load that grows with
    /// the number of nodes, and for which no drain was chosen. So that time begins again with each of their outcomes.</summary>
    private static bool Settle(SimulatedWorld world, CancellationToken cancellation)
    {
        VirtualTime limit = world.Kernel.Now + world.Experiment.Drain;
        // Nodes admit what they have just read, so that it counts as in flight.
        if (!Advance(world, world.Kernel.Now, cancellation))
            return false;
        while (!IsSettled(world) && world.Kernel.Now < limit)
        {
            int? answered = world.Closing?.Answered;
            if (!Advance(world, VirtualTime.Min(world.Kernel.Now + Step, limit), cancellation))
                return false;
            if (world.Closing?.Answered > answered)
                limit = world.Kernel.Now + world.Experiment.Drain;
        }
        return true;
    }

    private static bool IsSettled(SimulatedWorld world) => (world.Closing is null || world.Faults.AreOver)
        && (world.Closing is { AwaitsOperator: true } || (world.IsQuiet && !world.Faults.AreMembersChanging));

    /// <summary>Runs until an instant and checks the hardware. False when the run was cancelled or broke a safety property; the run then
    /// ends.</summary>
    private static bool Advance(SimulatedWorld world, VirtualTime until, CancellationToken cancellation)
    {
        if (cancellation.IsCancellationRequested)
            return false; // The kernel checks the token only every few thousand events.
        bool reached;
        try
        {
            reached = RunUntil(world, until, cancellation);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            reached = false; // The kernel stopped between two events, so the measurements are consistent.
        }
        world.ThrowIfFailed();
        world.Conservation.CheckIfDue();
        return reached && world.Recorder.Safety.Violations.Count == 0;
    }

    /// <summary>The judge of commits looks at the world between events, so it leaves the trace as it is.</summary>
    private static bool RunUntil(SimulatedWorld world, VirtualTime until, CancellationToken cancellation)
    {
        while (world.Resumption is { } judge && judge.NextLook <= until)
        {
            if (!RunProfiled(world, judge.NextLook, cancellation))
                return false;
            world.Recorder.Safety.Note(judge.Look());
        }
        return RunProfiled(world, until, cancellation);
    }

    /// <summary>The profiler also looks between events.</summary>
    private static bool RunProfiled(SimulatedWorld world, VirtualTime until, CancellationToken cancellation)
    {
        while (world.Profiler?.History is { } history && history.NextLook <= until)
        {
            if (!world.Kernel.RunUntil(history.NextLook, cancellation))
                return false;
            history.Look();
        }
        return world.Kernel.RunUntil(until, cancellation);
    }
}

/// <summary>The outcome of a run.</summary>
/// <param name="Result">Measured figures, without real time: the caller adds that.</param>
/// <param name="Blocks">The blocks of the trace, in order.</param>
public sealed record SimulationOutcome(RunResult Result, IReadOnlyList<TraceBlock> Blocks)
{
    /// <summary>The deliveries of the captured block as text, in order; empty when no block was captured.</summary>
    public IReadOnlyList<string> Captured { get; init; } = [];
}
