using System.Diagnostics;
using System.Globalization;
using Aurigraph.Capacity.Search;
using Aurigraph.Capacity.Study;
using Aurigraph.Experiment;
using Aurigraph.Runs.Progress;
using Aurigraph.Units;

namespace Aurigraph.Studies.Capacity;

/// <summary>Counts the probes of a capacity study and shows their progress. Callable from any thread.</summary>
internal sealed class ProbeCounter : IDisposable
{
    // Usual numbers of probes of a scenario: to find the knee, around it, and for each seed. They only serve the estimate.
    private const int ForKnee = 7;
    private const int Around = 20;
    private const int PerSeed = 5;
    private const int ForCurves = 60;

    private readonly Lock _lock = new();
    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly IProgressTask? _task;
    private readonly SortedDictionary<string, Search> _searches = new(StringComparer.Ordinal);
    private readonly Dictionary<ProbePurpose, long> _events = [];
    private readonly int _usual;
    private int _probes;

    // A sum of doubles would depend on the order in which probes end.
    private decimal _virtualSeconds;

    /// <summary>Begins to count.</summary>
    /// <param name="display">Where the progress is shown; null for nowhere.</param>
    /// <param name="scenarios">Names of the scenarios.</param>
    /// <param name="settings">Settings of the study.</param>
    public ProbeCounter(IProgressDisplay? display, IReadOnlyList<string> scenarios, CapacitySettings settings)
    {
        _task = display?.Begin("capacity");
        _usual = ForKnee + Around + (PerSeed * settings.SeedCount) + (settings.WithCurves ? ForCurves : 0);
        foreach (string scenario in scenarios)
            _searches[scenario] = new Search();
    }

    /// <summary>Number of simulations so far, including full runs, with their virtual time and the elapsed real time.</summary>
    public (int Probes, double VirtualSeconds, double Seconds) Effort
    {
        get
        {
            lock (_lock)
                return (_probes, (double)_virtualSeconds, _watch.Elapsed.TotalSeconds);
        }
    }

    /// <summary>Reports that the search for a scenario enters a stage.</summary>
    public void Entered(string scenario, SearchStage stage)
    {
        lock (_lock)
            _searches[scenario].Stage = stage;
    }

    /// <summary>Reports a figure for a knee, which replaces the one before.</summary>
    public void Estimated(EarlyKnee estimate)
    {
        lock (_lock)
            _searches[estimate.Scenario].Knee = estimate;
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
            _probes++;
            _events[purpose] = _events.GetValueOrDefault(purpose) + events;
            _virtualSeconds += (decimal)virtualSeconds;
            _searches[experiment.Name].Probes++;
            Show(experiment);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _task?.Dispose();

    private void Show(ExperimentDefinition experiment)
    {
        int expected = _searches.Values.Sum(s => s.Stage == SearchStage.Done ? s.Probes : Math.Max(_usual, s.Probes + 1));
        string stage = _searches[experiment.Name].Stage switch
        {
            SearchStage.Knee => "finding the knee",
            SearchStage.Around => "other seeds, inputs and limits",
            _ => "claimed settings",
        };
        string rate = NumberFormat.Short(experiment.Workload.Stages[^1].To.PerSecond);
        _task?.Show(
            (double)_probes / expected,
            string.Create(CultureInfo.InvariantCulture, $"{_probes} of about {expected} probes  {experiment.Name} at {rate} TPS: {stage}"),
            [
                new("probes", _probes.ToString(CultureInfo.InvariantCulture)), new("of", expected.ToString(CultureInfo.InvariantCulture)),
                new("scenario", experiment.Name), new("stage", _searches[experiment.Name].Stage.ToString().ToLowerInvariant()),
            ]);
    }

    private sealed class Search
    {
        public SearchStage Stage { get; set; }

        public int Probes { get; set; }

        public EarlyKnee? Knee { get; set; }
    }
}
