using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Reports.Rehearsal;
using Aurigraph.Runs;

namespace Aurigraph.Rollout.Rehearsal;

/// <summary>The runs of a rehearsal. Each is executed once, when a step first needs it.</summary>
public sealed class RehearsalRuns(LoadedScenario scenario, IRehearsalTarget target, Action<string> progress,
    CancellationToken cancellation)
{
    private readonly Dictionary<string, RehearsalRunException> _broken = new(StringComparer.Ordinal);
    private readonly Dictionary<string, RehearsalObservation> _observations = new(StringComparer.Ordinal);
    private readonly List<RehearsalRun> _runs = [];

    /// <summary>The experiment to rehearse.</summary>
    public ExperimentDefinition Experiment => scenario.Experiment;

    /// <summary>Creates the experiments of the runs.</summary>
    public RehearsalLoads Loads { get; } = new(target.Pace);

    /// <summary>The completed runs, in order.</summary>
    public IReadOnlyList<RehearsalRun> Done => _runs;

    /// <summary>The observations from these runs, in the same order.</summary>
    public IEnumerable<(string Name, RehearsalObservation Observation)> Seen =>
        _runs.Where(r => _observations.ContainsKey(r.Name)).Select(r => (r.Name, _observations[r.Name]));

    /// <summary>Run with a light load.</summary>
    public RehearsalObservation Quiet => Once("light load", () => Loads.Quiet(Experiment));

    /// <summary>Run with 10,000 transactions.</summary>
    public RehearsalObservation Smoke => Once("10K transactions", () => Loads.Smoke(Experiment));

    /// <summary>Run with the peak load of the scenario.</summary>
    public RehearsalObservation Benchmark => Once("benchmark", () => Loads.Benchmark(Experiment));

    /// <summary>Run in which the leader crashes and restarts.</summary>
    public RehearsalObservation LeaderLoss =>
        Once("loss of the leader", () => Loads.Failover(Experiment, "leader", RehearsalLoads.Moderate(Benchmark.Result)));

    /// <summary>Run in which a container crashes and restarts.</summary>
    /// <param name="container">ID of the container.</param>
    public RehearsalObservation ContainerLoss(string container) =>
        Once($"loss of {container}", () => Loads.Failover(Experiment, container, RehearsalLoads.Moderate(Benchmark.Result)));

    /// <summary>Executes a run that no other step needs.</summary>
    /// <param name="name">Name of the run.</param>
    /// <param name="experiment">The experiment.</param>
    /// <exception cref="OperationCanceledException">The run was cancelled.</exception>
    /// <exception cref="RehearsalRunException">The run failed.</exception>
    public RunResult Execute(string name, ExperimentDefinition experiment) => Observe(name, experiment, isGrown: true).Result;

    private RehearsalObservation Once(string name, Func<ExperimentDefinition> experiment)
    {
        if (_broken.TryGetValue(name, out RehearsalRunException? problem))
            throw new RehearsalRunException(problem.Message, problem);
        if (_observations.TryGetValue(name, out RehearsalObservation? observation))
            return observation;
        try
        {
            return _observations[name] = Observe(name, experiment(), isGrown: false);
        }
        catch (RehearsalRunException broken)
        {
            _broken[name] = broken;
            throw;
        }
    }

    private RehearsalObservation Observe(string name, ExperimentDefinition experiment, bool isGrown)
    {
        cancellation.ThrowIfCancellationRequested();
        progress(name);
        RehearsalObservation observation = target.Run(experiment, isGrown, cancellation);
        RunResult result = observation.Result;
        _runs.Add(new RehearsalRun(name, result.TraceHash, result.Wall.VirtualSeconds, result.Throughput.OfferedTps,
            result.Throughput.CommittedTps, result.Finality.P95, result.Safety.Violations));
        return observation;
    }
}
