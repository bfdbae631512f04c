using System.Globalization;
using System.Text.Json.Nodes;
using Aurigraph.Measurement;
using Aurigraph.Reports;
using Aurigraph.Reports.Output;
using Aurigraph.Reports.Tables;
using Aurigraph.Runs;
using Aurigraph.Scenarios;

namespace Aurigraph.History.Explorer.Runs;

/// <summary>Simulates what browsers request, one run at a time, and writes the results to a folder.</summary>
internal sealed class RunQueue : IAsyncDisposable
{
    /// <summary>Most runs that wait.</summary>
    public const int WaitingMax = 20;

    /// <summary>Most completed runs that are remembered. Their results stay on disk.</summary>
    private const int RememberedMax = 100;

    private readonly string _folder;
    private readonly Lock _gate = new();
    private readonly SortedDictionary<int, Entry> _entries = [];
    private readonly SemaphoreSlim _requested = new(0);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _worker;
    private int _last;

    /// <summary>Starts to wait for requests.</summary>
    /// <param name="folder">Where the results go.</param>
    public RunQueue(string folder)
    {
        _folder = folder;
        _worker = Task.Factory.StartNew(Work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
    }

    /// <summary>Adds a run to the queue. Returns null when the queue is full.</summary>
    public int? Add(LoadedScenario scenario)
    {
        lock (_gate)
        {
            if (_entries.Values.Count(e => e.State == RunState.Waiting) >= WaitingMax)
                return null;
            if (_entries.Count >= RememberedMax)
                _entries.Remove(_entries.First(e => e.Value.State > RunState.Running).Key);
            _entries.Add(++_last, new Entry(scenario));
            _requested.Release();
            return _last;
        }
    }

    /// <summary>Returns a run and its seconds from a number on. Null if there is no such run.</summary>
    public RunView? View(int id, int from = 0)
    {
        lock (_gate)
            return _entries.TryGetValue(id, out Entry? entry) ? entry.View(id, Math.Max(0, from)) : null;
    }

    /// <summary>Returns all remembered runs without their seconds.</summary>
    public IReadOnlyList<RunView> List()
    {
        lock (_gate)
            return [.. _entries.Select(e => e.Value.View(e.Key, int.MaxValue))];
    }

    /// <summary>Cancels a run. Returns whether it was waiting or running.</summary>
    public bool Cancel(int id)
    {
        lock (_gate)
        {
            if (!_entries.TryGetValue(id, out Entry? entry) || entry.State > RunState.Running)
                return false;
            entry.Cancellation.Cancel();
            if (entry.State == RunState.Waiting)
                entry.State = RunState.Cancelled;
            return true;
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _worker.ConfigureAwait(false);
        _stop.Dispose();
        _requested.Dispose();
    }

    private void Work()
    {
        while (true)
        {
            try
            {
                _requested.Wait(_stop.Token);
            }
            catch (OperationCanceledException)
            {
                return;
            }
            if (Next() is var (id, entry))
                Run(id, entry);
        }
    }

    private (int Id, Entry Entry)? Next()
    {
        lock (_gate)
        {
            foreach ((int id, Entry entry) in _entries)
            {
                if (entry.State != RunState.Waiting)
                    continue;
                entry.State = RunState.Running;
                return (id, entry);
            }
            return null;
        }
    }

    private void Run(int id, Entry entry)
    {
        LoadedScenario scenario = entry.Scenario;
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token, entry.Cancellation.Token);
        try
        {
            RunResult result = Simulator.Run(scenario, null, null, cancellation.Token, progress => Observe(entry, progress)).Result;
            if (cancellation.IsCancellationRequested)
            {
                End(entry, RunState.Cancelled, null, null);
                return;
            }
            string name = string.Create(CultureInfo.InvariantCulture, $"{scenario.Experiment.Name}-{DateTime.UtcNow:yyyyMMdd-HHmmss}-{id}");
            RunReport.Write(Path.Combine(_folder, name), result, scenario.Experiment, scenario.Reading.ResolvedYaml,
                RunReportOptions.Default with { Date = DateOnly.FromDateTime(DateTime.Now) });
            End(entry, RunState.Done, name, null);
        }
        catch (OperationCanceledException)
        {
            End(entry, RunState.Cancelled, null, null);
        }
        catch (ReportFolderException problem)
        {
            End(entry, RunState.Failed, null, problem.Message);
        }
        catch (Exception problem)
        {
            // One run must not end the server. The browser shows the error.
            string command = ReplayCommand.For(scenario.File, scenario.Experiment.Seed, scenario.Overrides);
            End(entry, RunState.Failed, null, $"Internal error: {problem.Message} {command} repeats it.");
        }
    }

    private void Observe(Entry entry, RunProgress progress)
    {
        lock (_gate)
        {
            entry.Share = Math.Clamp(progress.Time.Seconds / Math.Max(1e-9, entry.Scenario.Experiment.LoadTime.Seconds), 0, 1);
            entry.Stream.Add(progress);
        }
    }

    private void End(Entry entry, RunState state, string? result, string? error)
    {
        lock (_gate)
            (entry.State, entry.Result, entry.Error) = (state, result, error);
    }

    private sealed class Entry
    {
        /// <summary>Seconds sent in one answer.</summary>
        private const int SecondsMax = 2000;

        public Entry(LoadedScenario scenario) => (Scenario, Stream) = (scenario, new IntervalStream(Seconds.Add));

        public LoadedScenario Scenario { get; }

        public CancellationTokenSource Cancellation { get; } = new();

        public List<JsonObject> Seconds { get; } = [];

        public IntervalStream Stream { get; }

        public RunState State { get; set; }

        public double Share { get; set; }

        public string? Result { get; set; }

        public string? Error { get; set; }

        public RunView View(int id, int from)
        {
            int first = Math.Min(from, Seconds.Count);
            List<JsonObject> added = Seconds.GetRange(first, Math.Min(SecondsMax, Seconds.Count - first));
            double share = State == RunState.Done ? 1 : Share;
            return new RunView(id.ToString(CultureInfo.InvariantCulture), Scenario.Experiment.Name, State, share, Result, Error,
                added, first + added.Count);
        }
    }
}
