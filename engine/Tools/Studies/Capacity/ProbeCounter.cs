using System.Diagnostics;
using System.Globalization;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs.Progress;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity;

/// <summary>Counts the probes of a capacity study, and shows their progress and the knees that they find. Callable from any
/// thread.</summary>
internal sealed class ProbeCounter : IDisposable
{
    // Usual numbers of probes: of a scenario, of each further search for a seed, and so on. They only serve the estimate.
    private const int ForMeasuring = 20;
    private const int ForBisecting = 32;
    private const int PerSeed = 5;
    private const int ForCurves = 60;
    private const int ForRecommendation = 4;
    private const int ForSettings = 8;
    private const int ForExplaining = 40;
    private const int PerQuestion = 16;

    private readonly Lock _lock = new();
    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly IProgressTask? _task;
    private readonly ProgressFile? _watched;
    private readonly OrderedDictionary<string, Search> _searches = new(StringComparer.Ordinal);
    private readonly List<ProbeCost> _costs = [];
    private readonly int _usual;
    private bool _isRecommending;

    // Probes for a scenario whose own search is done: its claims, steps and cases.
    private int _explaining;

    /// <summary>Begins to count.</summary>
    /// <param name="display">Where the progress is shown; null for nowhere.</param>
    /// <param name="watched">Where other processes read it; null for nowhere.</param>
    /// <param name="scenarios">Names of the scenarios.</param>
    /// <param name="settings">Settings of the study.</param>
    public ProbeCounter(IProgressDisplay? display, ProgressFile? watched, IReadOnlyList<string> scenarios, CapacitySettings settings)
    {
        (_task, _watched) = (display?.Begin("capacity"), watched);
        int searchedSeeds = settings.IsThorough || settings.SearchesEachSeed ? settings.SeedCount - 1 : 0;
        _usual = (settings.IsThorough ? ForBisecting : ForMeasuring) + (PerSeed * searchedSeeds) + (settings.WithCurves ? ForCurves : 0);
        foreach (string scenario in scenarios)
            _searches[scenario] = new Search();
    }

    /// <summary>Completes when every scenario has a simulated figure for its knee, or is known to have none.</summary>
    public Task FirstKnees => Task.WhenAll(_searches.Values.Select(s => s.Simulated.Task));

    /// <summary>How many questions the study answers; not negative.</summary>
    public int Questions { get; init; }

    /// <summary>What each probe has cost, in the order in which they ended.</summary>
    public IReadOnlyList<ProbeCost> Costs
    {
        get
        {
            lock (_lock)
                return [.. _costs];
        }
    }

    private int Probes => _costs.Count;

    /// <summary>Always above <see cref="Probes"/>, so that only <see cref="Ended"/> shows the whole.</summary>
    private int Expected =>
        _searches.Values.Sum(s => s.Stage == SearchStage.Done ? s.Probes : Math.Max(s.Usual ?? _usual, s.Probes + 1))
        + Math.Max(Trials, _isRecommending ? Math.Max(ForRecommendation, Trials + 1) : 0)
        + Math.Max(ForExplaining + (PerQuestion * Questions), _explaining + 1);

    private int Trials => _costs.Count(cost => cost.Purpose == ProbePurpose.Recommendation);

    /// <summary>What the study has cost so far.</summary>
    /// <param name="slots">How many simulations ran at a time.</param>
    public StudyEffort Effort(int slots)
    {
        lock (_lock)
        {
            // A sum of doubles would depend on the order in which probes end.
            var virtualTime = new Duration(_costs.Sum(cost => Duration.FromSeconds(cost.VirtualSeconds).Nanoseconds));
            return new StudyEffort(Probes, virtualTime.Seconds, _watch.Elapsed.TotalSeconds, slots)
            {
                Events = _costs.AggregateBy(cost => cost.Purpose, 0L, (sum, cost) => sum + cost.Events).ToDictionary(),
            };
        }
    }

    /// <summary>The latest figure for the knee of a scenario; null if there is none.</summary>
    public EarlyKnee? KneeOf(string scenario)
    {
        lock (_lock)
            return _searches[scenario].Knee;
    }

    /// <summary>Completes when the search for a scenario has left its first stage, so that its knee changes no more.</summary>
    public Task Settled(string scenario) => _searches[scenario].Settled.Task;

    /// <summary>Reports that the search for a scenario enters a stage.</summary>
    public void Entered(string scenario, SearchStage stage)
    {
        lock (_lock)
        {
            Search search = _searches[scenario];
            search.Stage = stage;
            if (stage == SearchStage.Settings)
                search.Usual = search.Probes + ForSettings;
            if (stage == SearchStage.Knee)
                return;
            search.Simulated.TrySetResult();
            search.Settled.TrySetResult();
        }
    }

    /// <summary>Reports a figure for a knee, which replaces the one before. It is shown unless it repeats that one.</summary>
    public void Estimated(EarlyKnee estimate)
    {
        lock (_lock)
        {
            Search search = _searches[estimate.Scenario];
            bool isNew = search.Knee is not { } before || before.Basis != estimate.Basis || Whole(before.Tps) != Whole(estimate.Tps);
            search.Knee = estimate;
            if (isNew)
                Announce(estimate);
            if (estimate.Basis == KneeBasis.Simulated)
                search.Simulated.TrySetResult();
        }
    }

    /// <summary>Shows a finding, such as the verdict that the knees alone allow, in a line that stays.</summary>
    public void Announce(string topic, string finding)
    {
        lock (_lock)
            _task?.Announce(topic, finding, [new("text", $"\"{finding.Replace('"', '\'')}\"")]);
    }

    /// <summary>Reports that a probe begins.</summary>
    public void ProbeStarted(ExperimentDefinition experiment)
    {
        lock (_lock)
            Show(experiment);
    }

    /// <summary>Reports that a probe has ended.</summary>
    /// <param name="experiment">Its experiment.</param>
    /// <param name="virtualSeconds">Its virtual time.</param>
    /// <param name="events">The events that it simulated.</param>
    /// <param name="purpose">What it was for.</param>
    public void ProbeEnded(ExperimentDefinition experiment, double virtualSeconds, long events, ProbePurpose purpose)
    {
        lock (_lock)
        {
            Count(new ProbeCost(experiment.Name, purpose, virtualSeconds, events));
            Show(experiment);
            Publish();
        }
    }

    /// <summary>Reports the probes of a part of the study that came from a cache.</summary>
    public void Reused(IEnumerable<ProbeCost> costs)
    {
        lock (_lock)
        {
            foreach (ProbeCost cost in costs)
                Count(cost);
        }
    }

    /// <summary>Reports whether a design is being searched.</summary>
    public void Recommending(bool isRunning)
    {
        lock (_lock)
            _isRecommending = isRunning;
    }

    /// <summary>Reports that the study is complete.</summary>
    public void Ended()
    {
        lock (_lock)
            _task?.Show(1, $"{Whole(Probes)} probes", [new("probes", Whole(Probes)), new("of", Whole(Probes))]);
    }

    /// <inheritdoc/>
    public void Dispose() => _task?.Dispose();

    private static string Whole(double number) => number.ToString("0", CultureInfo.InvariantCulture);

    private void Count(ProbeCost cost)
    {
        _costs.Add(cost);
        Search search = _searches[cost.Scenario];
        if (cost.Purpose != ProbePurpose.Recommendation && search.Stage == SearchStage.Done)
            _explaining++;
        else if (cost.Purpose != ProbePurpose.Recommendation)
            search.Probes++;
    }

    private void Announce(EarlyKnee knee)
    {
        string name = knee.Scenario.PadRight(_searches.Keys.Max(n => n.Length));
        string figure = knee.Tps > 0 ? $"knee near {NumberFormat.Short(knee.Tps)} TPS" : "no knee";
        _task?.Announce("estimate", $"{name}  {knee.BasisName,-10}  {figure}",
            [new("scenario", knee.Scenario), new("tps", Whole(knee.Tps)), new("basis", knee.BasisName)]);
        Publish();
    }

    private void Publish() => _watched?.Add((double)Probes / Expected,
        [.. _searches.Select(s => new KneeInProgress(s.Key, s.Value.Knee?.Tps, s.Value.Knee?.BasisName))]);

    private void Show(ExperimentDefinition experiment)
    {
        (int probes, int expected) = (Probes, Expected);
        SearchStage stage = _searches[experiment.Name].Stage;
        string doing = stage switch
        {
            SearchStage.Knee => "finding the knee",
            SearchStage.Around => "other seeds, inputs and limits",
            SearchStage.Settings => "better settings",
            _ => "other designs and settings",
        };
        string rate = NumberFormat.Short(experiment.Workload.Stages[^1].To.PerSecond);
        _task?.Show(
            (double)probes / expected,
            $"{Whole(probes)} of about {Whole(expected)} probes  {experiment.Name} at {rate} TPS: {doing}",
            [
                new("probes", Whole(probes)), new("of", Whole(expected)),
                new("scenario", experiment.Name), new("stage", stage.ToString().ToLowerInvariant()),
            ]);
    }

    private sealed class Search
    {
        public SearchStage Stage { get; set; }

        public int Probes { get; set; }

        /// <summary>The probes that it probably takes in all; null until that is known better than for any scenario.</summary>
        public int? Usual { get; set; }

        public EarlyKnee? Knee { get; set; }

        public TaskCompletionSource Simulated { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Settled { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}

/// <summary>What one probe of a scenario took.</summary>
internal sealed record ProbeCost(string Scenario, ProbePurpose Purpose, double VirtualSeconds, long Events);
