using Aurigraph.Capacity.Planning;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Runs;
using Aurigraph.Runs.Jobs;
using Aurigraph.Runs.Progress;
using Aurigraph.Studies.Planning;

namespace Aurigraph.Studies.Capacity;

/// <summary>Searches a design for a study in which no scenario carries the load: the recommendation of <c>plan</c> for the loss of a
/// container, which a go must survive.</summary>
/// <remarks>Its runs are long and follow one another, so it begins as soon as early knees rule out the planned load. If the finished
/// study disagrees with them, that search is discarded.</remarks>
internal sealed class RecommendedDesign : IAsyncDisposable
{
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
        LoadedScenario? scenario = planned <= 0 || study.Scenarios.Any(s => s.Sustains(planned)) ? null
            : _scenarios.First(s => s.Experiment.Name == subject.Name);
        if (scenario is not null)
            display?.Say("No scenario sustains the planned load; searching for a design that does.");
        Outcome? outcome = await _early.TakeAsync(scenario).ConfigureAwait(false);
        if (outcome is null)
            _tally.ForgetRecommendation();
        if (scenario is null)
            return study;
        outcome ??= await SearchAsync(scenario, cancellation).ConfigureAwait(false);
        if (outcome.Answer is not { } answer)
        {
            display?.Say($"No design is recommended. {outcome.Problem}.");
            return study;
        }
        Plan? design = answer.Order?.Design ?? answer.Nearest;
        if (design is null)
            display?.Say("No design was found.");
        // The folder of the report is not known here, so the text must not refer to other files.
        string anywhere = Path.Combine("recommended", "design", "recommended.yaml");
        return study with
        {
            Search = answer,
            SearchedScenario = design is null ? null : DesignFile.Text(DesignFile.Read(scenario, design, "recommended"), anywhere),
        };
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _early.DisposeAsync();

    /// <summary>A run keeps its slot to its end. So unless a slot is spare, the search lets the first knees go first.</summary>
    private async Task<LoadedScenario?> GuessSubjectAsync(CancellationToken cancellation)
    {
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

    private async Task<Outcome> SearchAsync(LoadedScenario scenario, CancellationToken cancellation)
    {
        var rules = new PlanRules
        {
            Survive = LossUnit.Container,
            Fixed = ["deployment.containers[*].follow"],
            Kept = Enum.GetValues<Safeguard>(),
            Horizon = _settings.Horizon,
            Deadline = cancellation,
        };
        var probes = new SimulatedProbes(new YieldingRunner(_jobs), _tally) { Purpose = ProbePurpose.Recommendation };
        var search = new PlanRun(scenario, new PlanTarget(scenario.Experiment.Workload.PeakRate, _settings.Conditions), rules, probes);
        _tally.Recommending(isRunning: true);
        try
        {
            PlanAnswer answer = await search.FindOrderAsync().ConfigureAwait(false);
            // After its deadline, a search returns what it has.
            cancellation.ThrowIfCancellationRequested();
            return new Outcome(answer, null);
        }
        catch (CapacityException problem)
        {
            return new Outcome(null, problem.Message);
        }
        finally
        {
            _tally.Recommending(isRunning: false);
        }
    }

    /// <summary>The answer of a search, or why it has none.</summary>
    private sealed record Outcome(PlanAnswer? Answer, string? Problem);
}
