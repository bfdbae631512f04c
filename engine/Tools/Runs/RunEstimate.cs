using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Simulation;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Runs;

/// <summary>Estimates the time and the memory that a run takes on this machine.</summary>
public static class RunEstimate
{
    /// <summary>Work of a node in a virtual second without load, as a number of transactions that take the same time to
    /// simulate.</summary>
    private const double IdleWork = 1_000;

    /// <summary>A slow machine simulates at least this much work per second. Shorter runs need no sample.</summary>
    private const double SlowestPace = 200_000;

    private const int SlicesMin = 5;

    private static readonly TimeSpan SampleTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan LongTime = TimeSpan.FromMinutes(10);

    /// <summary>Says why the user should confirm a run: it needs more memory than there is, or more than ten minutes.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="isLive">Whether its nodes run live on this machine.</param>
    /// <param name="cancellation">Ends the estimate.</param>
    /// <returns>Null if nothing speaks against the run.</returns>
    public static (string Cause, string Remedy)? Objection(ExperimentDefinition experiment, bool isLive, CancellationToken cancellation)
    {
        string? shortage = MemoryShortage(experiment, isLive, ThisMachine.Memory);
        // The estimate of the time runs the start of the scenario, so that much must fit.
        ExperimentDefinition start = experiment with { Warmup = Duration.Zero, Duration = Duration.FromSeconds(1) };
        if (shortage is not null && MemoryShortage(start, isLive, ThisMachine.Memory) is not null)
            return (shortage, isLive ? "Use fewer nodes, smaller caches and write buffers, or a larger machine" : "Use fewer nodes");
        double seconds = isLive ? experiment.LoadTime.Seconds : IfLonger(experiment, LongTime, cancellation)?.TotalSeconds ?? 0;
        string slowed = experiment.Live.Slowdown == 1 ? "" : FormattableString.Invariant($" at a slowdown of {experiment.Live.Slowdown}");
        string? time = seconds > LongTime.TotalSeconds
            ? $"this run will take about {NumberFormat.Span(seconds)} on this machine{slowed}" : null;
        string cause = string.Join("; ", new[] { time, shortage }.OfType<string>());
        return cause.Length == 0 || cancellation.IsCancellationRequested ? null : (cause, "Set a shorter `duration` or a lower load");
    }

    /// <summary>Says how much memory a run needs if that is more than there is; otherwise null.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="isLive">Whether its nodes run live on this machine.</param>
    /// <param name="available">Bytes of memory.</param>
    public static string? MemoryShortage(ExperimentDefinition experiment, bool isLive, long available)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        double needed = isLive ? LiveBytes(experiment) : SimulationMemory.Peak(experiment);
        return MemoryShortage("this run", needed, available);
    }

    private static double LiveBytes(ExperimentDefinition experiment) => experiment.Deployment.Containers
        .GroupBy(c => (c.Role, c.Nodes.Count, c.Memory, c.FixedMemory))
        .Sum(same => (double)same.Sum(c => c.Processes)
            * ProcessBudget.Of(experiment, ProcessBudget.ProcessesOf(same.First()).First()).Usual.Bytes);

    /// <summary>Says how much memory something needs if that is more than there is; otherwise null.</summary>
    /// <param name="subject">What needs it, as the subject of a sentence.</param>
    /// <param name="needed">Bytes at its peak.</param>
    /// <param name="available">Bytes of memory.</param>
    public static string? MemoryShortage(string subject, double needed, long available) => needed <= available ? null
        : $"{subject} may need about {NumberFormat.Bytes(needed)} of memory, and this machine allows {NumberFormat.Bytes(available)}";

    /// <summary>Returns how many simulations fit into one process at a time: at least 1.</summary>
    /// <param name="wanted">The most that should run; at least 1.</param>
    /// <param name="peak">Bytes of the largest one, from <see cref="SimulationMemory.Peak"/>.</param>
    /// <param name="available">Bytes of memory.</param>
    public static int ParallelRuns(int wanted, double peak, long available) =>
        (int)Math.Clamp((available - SimulationMemory.Program) / Math.Max(1, peak - SimulationMemory.Program), 1, wanted);

    /// <summary>Returns the work up to a time, in transactions that take the same time to simulate.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="until">Time from the start of the load.</param>
    public static double Work(ExperimentDefinition experiment, Duration until)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        double idle = IdleWork * experiment.Deployment.AllNodes.Count() / experiment.Live.Slowdown;
        return until <= Duration.Zero ? 0 : until.Seconds * (experiment.Workload.MeanRate(Duration.Zero, until) + idle);
    }

    /// <summary>Estimates the real time of a simulation from a sample: its first seconds. Needs no sample if even a slow machine is done
    /// sooner than the limit.</summary>
    /// <param name="experiment">The scenario.</param>
    /// <param name="limit">The time of interest.</param>
    /// <param name="cancellation">Ends the sample early.</param>
    /// <returns>The estimate; null if the run surely ends before the limit.</returns>
    public static TimeSpan? IfLonger(ExperimentDefinition experiment, TimeSpan limit, CancellationToken cancellation)
    {
        ArgumentNullException.ThrowIfNull(experiment);
        double whole = Work(experiment, experiment.LoadTime);
        double applications = experiment.ExpectedBatches() * experiment.Deployment.AllNodes.Count();
        if (Math.Max(whole, applications) / SlowestPace < limit.TotalSeconds)
            return null;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        end.CancelAfter(SampleTime * 10);
        var watch = Stopwatch.StartNew();
        (double Seconds, double Work) warm = (0, 0);
        int slices = 0;
        RunResult sample = SimulationRun.Execute(experiment, new RunIdentity(ThisMachine.Version, ThisMachine.Environment), Warm, end.Token)
            .Result;
        double done = Work(experiment, Duration.FromSeconds(sample.Wall.VirtualSeconds ?? 0)) - warm.Work;
        double seconds = (watch.Elapsed.TotalSeconds - warm.Seconds) * whole / Math.Max(1, done);
        return seconds < limit.TotalSeconds ? null : TimeSpan.FromSeconds(Math.Min(seconds, TimeSpan.MaxValue.TotalSeconds / 2));

        // At first the world is built and the code is compiled. The sample then covers enough virtual time for several batches.
        void Warm(RunProgress progress)
        {
            if (warm.Seconds == 0 && watch.Elapsed > SampleTime / 2)
                warm = (watch.Elapsed.TotalSeconds, Work(experiment, progress.Time - VirtualTime.Zero));
            else if (warm.Seconds > 0 && ++slices >= SlicesMin && watch.Elapsed > SampleTime)
                end.Cancel();
        }
    }
}
