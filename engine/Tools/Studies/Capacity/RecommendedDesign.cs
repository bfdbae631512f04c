using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Scenarios.Machines;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity;

/// <summary>Searches a design for a study in which no scenario carries the load: the recommendation of <c>plan</c> from the machines
/// of the catalog, which survives the loss of any one of them.</summary>
/// <remarks>Its runs are long and follow one another, so it begins as soon as early knees rule out the planned load. If the finished
/// study disagrees with them, that search is discarded.</remarks>
internal sealed class RecommendedDesign : IAsyncDisposable
{
    private static readonly string[] NewNetwork =
        ["workload.client.protocol=grpc-batch", "storage.state=memory", "storage.checkpointInterval=5s", "storage.nonces=ordered"];

    private readonly IReadOnlyList<LoadedScenario> _scenarios;
    private readonly CapacitySettings _settings;
    private readonly IJobRunner _jobs;
    private readonly ProbeCounter _tally;
    private readonly HeadStart<LoadedScenario, Outcome> _early;

    /// <summary>Begins to wait for early knees.</summary>
    /// <param name="scenarios">The scenarios, in the order in which a study prefers them as its subject.</param>
    /// <param name="settings">The service level and the horizon.</param>
    /// <param name="jobs">Runs the simulations.</param>
    /// <param name="tally">Knows the early knees, and counts the simulations.</param>
    /// <param name="cancellation">Cancels the early search.</param>
    public RecommendedDesign(IReadOnlyList<LoadedScenario> scenarios, CapacitySettings settings, IJobRunner jobs, ProbeCounter tally,
        CancellationToken cancellation)
    {
        (_scenarios, _settings, _jobs, _tally) = (scenarios, settings, jobs, tally);
        _early = new HeadStart<LoadedScenario, Outcome>(GuessSubjectAsync, SearchAsync, cancellation);
    }

    /// <summary>Returns a finished study with the search, if it needs one.</summary>
    /// <exception cref="UnsafeProbeException">A simulation violated a safety property.</exception>
    /// <exception cref="OperationCanceledException">The search was cancelled.</exception>
    public async Task<CapacityStudy> AddToAsync(CapacityStudy study, IProgressDisplay? display, CancellationToken cancellation)
    {
        ScenarioCapacity subject = study.Subject!;
        double planned = subject.Experiment.Workload.PeakRate;
        LoadedScenario? scenario = !_settings.PlansHardware || planned <= 0 || study.Scenarios.Any(s => s.Sustains(planned)) ? null
            : _scenarios.First(s => s.Experiment.Name == subject.Name);
        Outcome? outcome = await _early.TakeAsync(scenario).ConfigureAwait(false);
        if (outcome is null)
            _tally.ForgetRecommendation();
        if (scenario is null)
            return study;
        outcome ??= await SearchAsync(scenario, cancellation).ConfigureAwait(false);
        if (outcome.Answer is not { } answer)
        {
            display?.Alert($"No design is recommended. {outcome.Problem}.");
            return study;
        }
        Plan? design = answer.Order?.Design ?? answer.Nearest;
        return study with
        {
            Search = answer with { Assumed = Assumed(scenario.Experiment, outcome.Start.Experiment) },
            SearchedWith = [.. outcome.Start.Overrides.Skip(scenario.Overrides.Count)],
            SearchedScenario = design is null ? null
                : DesignFile.TextOfStudy(outcome.Start, DesignFile.Read(outcome.Start, design, "recommended")),
        };
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _early.DisposeAsync();

    /// <summary>The keys that <see cref="ForOrder"/> and <see cref="OnListedCores"/> have changed.</summary>
    private static PlanChange[] Assumed(ExperimentDefinition stated, ExperimentDefinition completed)
    {
        (string Path, Func<ExperimentDefinition, object?> Value)[] keys =
        [
            ("costs", e => e.Costs.Name), ("workload.client.protocol", e => e.Workload.Protocol.Name()),
            ("storage.state", e => e.Storage.State), ("storage.checkpointInterval", e => e.Storage.CheckpointInterval),
            ("storage.nonces", e => e.Storage.Nonces), ("storage.retention", e => e.Storage.Retention),
        ];
        static string Text(object? value) => value?.ToString()?.ToLowerInvariant() ?? "none";
        return [.. keys.Select(key => new PlanChange(key.Path, Text(key.Value(stated)), Text(key.Value(completed))))
            .Where(change => change.From != change.To)];
    }

    /// <summary>Completes a scenario for an order. Without a retention, the price would be that of an archive which nobody asked for. A
    /// scenario without a public protocol describes no network that has clients, so it gets the clients and nonces of a new one.</summary>
    private LoadedScenario ForOrder(LoadedScenario scenario)
    {
        ExperimentDefinition stated = scenario.Experiment;
        string[] archive = stated.Storage.Retention is null && stated.Deployment.Containers.Any(DiskFootprint.Archives)
            ? ["storage.retention=1d"] : [];
        string[] clients = stated is { Workload.Protocol: ClientProtocol.Driver, Costs: { Node.IsStated: true, Software: null } }
            ? NewNetwork : [];
        // Records would make whole checkpoints frequent.
        if (stated.RecordLimits().HasRecords)
            clients = [.. clients.Take(1)];
        return Changed(scenario, [.. archive, .. clients]) ?? Changed(scenario, archive) ?? scenario;
    }

    /// <summary>The scenario with those of some overrides whose keys the user has not fixed; null if that is not valid.</summary>
    private LoadedScenario? Changed(LoadedScenario scenario, string[] overrides) => DesignFile.Changed(scenario,
        overrides.Where(setting => !_settings.Fixed.Any(key => PlanRules.Covers(key, setting.Split('=')[0]))).ToList());

    /// <summary>The table of the four options describes the old servers of their owners, and no machine on the list is one of those. A
    /// table that the user has set on the command line or scaled stays.</summary>
    private LoadedScenario OnListedCores(LoadedScenario scenario)
    {
        bool isOfOwners = scenario.Experiment is { Costs.Name: "skylake-2ghz-ssd", Machine: { CoreSpeed: 1, CryptoSpeed: 1 } }
            && !scenario.Overrides.Any(change => change.StartsWith("costs", StringComparison.Ordinal));
        return (isOfOwners ? Changed(scenario, ["costs=epyc-milan-ssd"]) : null) ?? scenario;
    }

    /// <summary>A run keeps its slot to its end. So unless a slot is spare, the search lets the first knees go first.</summary>
    private async Task<LoadedScenario?> GuessSubjectAsync(CancellationToken cancellation)
    {
        if (!_settings.PlansHardware)
            return null;
        if (_jobs.Slots > _scenarios.Count && SubjectInNeed() is { } calculated)
            return calculated;
        await _tally.FirstKnees.WaitAsync(cancellation).ConfigureAwait(false);
        return SubjectInNeed();
    }

    /// <summary>The probable subject, if all early knees are below its planned load.</summary>
    private LoadedScenario? SubjectInNeed()
    {
        double? KneeOf(LoadedScenario scenario) => _tally.KneeOf(scenario.Experiment.Name)?.Tps;
        LoadedScenario subject = _scenarios.FirstOrDefault(s => KneeOf(s) > 0) ?? _scenarios[0];
        return _scenarios.All(s => KneeOf(s) < subject.Experiment.Workload.PeakRate) ? subject : null;
    }

    private async Task<Outcome> SearchAsync(LoadedScenario subject, CancellationToken cancellation)
    {
        LoadedScenario scenario = ForOrder(OnListedCores(subject));
        var rules = new PlanRules
        {
            Survive = LossUnit.Host,
            Machines = MachineFiles.OfCatalog(),
            Fixed = ["deployment.containers[*].follow", .. _settings.Fixed],
            Kept = Enum.GetValues<Safeguard>(),
            Horizon = _settings.Horizon,
            Deadline = cancellation,
        };
        var probes = new SimulatedProbes(new YieldingRunner(_jobs), _tally) { Purpose = ProbePurpose.Recommendation };
        var target = new PlanTarget(TracePeak.Rate(scenario.Experiment.Workload), _settings.Conditions);
        var search = new PlanRun(scenario, target, rules, probes);
        _tally.Recommending(isRunning: true);
        try
        {
            PlanAnswer answer = await search.FindOrderAsync().ConfigureAwait(false);
            // After its deadline, a search returns what it has.
            cancellation.ThrowIfCancellationRequested();
            return new Outcome(scenario, answer, null);
        }
        catch (CapacityException problem)
        {
            return new Outcome(scenario, null, problem.Message);
        }
        finally
        {
            _tally.Recommending(isRunning: false);
        }
    }

    /// <summary>The scenario from which a search started, and its answer or why it has none.</summary>
    private sealed record Outcome(LoadedScenario Start, PlanAnswer? Answer, string? Problem);
}
