using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Live.Budgets;
using Aurigraph.Live.Journal;
using Aurigraph.Live.Load;
using Aurigraph.Live.Memory;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Units;
using Aurigraph.Worlds;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Live.Runs;

/// <summary>Runs a scenario on the sockets, disks and clocks of this machine: starts the nodes, submits the load, injects the faults, waits
/// until nothing is in flight, stops the nodes, and builds the result from the journals and the logs.</summary>
public sealed class LiveRun : IAsyncDisposable
{
    private const string DriverFolder = "driver";
    private const int ReadyElections = 10;
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);
    private static readonly Duration Lead = Duration.FromMilliseconds(500);

    private readonly LiveRunOptions _options;
    private readonly ExperimentDefinition _experiment;
    private readonly RunProcesses _nodes;
    private readonly List<(NodeId Node, VirtualTime At, bool Died)> _turns = [];
    private readonly ContainerBudgets _budgets;
    private readonly Janitor _janitor;
    private readonly LiveFaults _faults;
    private readonly ClusterView _view;
    private readonly CancellationToken _cancellation;
    private readonly UsageLog _driverUsage = new();
    private readonly List<Warning> _warnings = [];
    private VirtualTime _start;

    private LiveRun(LiveRunOptions options, CancellationToken cancellation)
    {
        (_options, _experiment, _cancellation) = (options, options.Experiment, cancellation);
        _budgets = new ContainerBudgets(
            _experiment.Deployment, _experiment.Live.CoreShare, isolated: options.Command is not null, Environment.ProcessorCount);
        _janitor = new Janitor(options.KeepsFolder ? null : options.WorkFolder, _budgets.Folders);
        _nodes = new RunProcesses(options, _budgets);
        _view = new ClusterView(
            _nodes.Nodes.ToDictionary(n => n, _nodes.Folder.JournalOf), [.. _experiment.FirstVoters], _experiment.Consensus.Quorum);
        _faults = new LiveFaults(_experiment, _view, _nodes, cancellation);
        _faults.Died += OnDied;
        _faults.Started += node => _turns.Add((node, MonotonicClock.Instance.Now, false));
    }

    /// <summary>Runs a scenario.</summary>
    /// <param name="options">The scenario and its settings.</param>
    /// <param name="cancellation">Ends the run early. The result then has what was measured so far and is marked partial.</param>
    /// <exception cref="LiveRunException">The scenario cannot be run, or a node died unexpectedly.</exception>
    /// <exception cref="OperationCanceledException">The run was cancelled before the measurement window began.</exception>
    public static async Task<LiveOutcome> ExecuteAsync(LiveRunOptions options, CancellationToken cancellation)
    {
        var run = new LiveRun(options, cancellation);
        try
        {
            await using (run.ConfigureAwait(false))
                return await run.RunAsync().ConfigureAwait(false);
        }
        catch (LiveRunException ended) when (cancellation.IsCancellationRequested && run._view.Failures.Count == 0)
        {
            // Ctrl-C reaches all processes of a terminal, so a node may have ended before this process handled the signal.
            throw new OperationCanceledException("The run was cancelled.", ended, cancellation);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _nodes.DisposeAsync().ConfigureAwait(false);
        _view.Dispose();
        _budgets.Dispose();
        _janitor.Dispose();
    }

    private async Task<LiveOutcome> RunAsync()
    {
        var watch = Stopwatch.StartNew();
        bool partial = false;
        foreach (Warning note in IgnoredSettings.OfLiveRun(_experiment).Prepend(NetworkNotes.OfRun(_experiment)).OfType<Warning>())
        {
            _options.Log($"warning: {note.Text}");
            _warnings.Add(note);
        }
        await _nodes.StartAsync(_nodes.Nodes.Except(_faults.Down), _cancellation).ConfigureAwait(false);
        await AwaitLeaderAsync().ConfigureAwait(false);
        await PlaceLeaderAsync().ConfigureAwait(false);
        using var journal = new MappedJournal(Path.Combine(_options.WorkFolder, DriverFolder));
        var addresses = new AddressBook(_experiment);
        if (_options.WhileRunning is { } whileRunning)
            await whileRunning(addresses, _cancellation).ConfigureAwait(false);
        var driver = new LoadDriver(
            _experiment, _options.Digest, _experiment.Deployment.Nodes(_experiment.Workload.SubmitTo).ToDictionary(n => n, addresses.Peers),
            new JournalProbe(MonotonicClock.Instance, journal), 0, _options.Log);
        VirtualTime? quiet = null;
        await using (driver.ConfigureAwait(false))
        {
            await driver.ConnectAsync(_cancellation).ConfigureAwait(false);
            driver.Prepare(PreparedTransactions());
            _start = MonotonicClock.Instance.Now + Lead + _options.IdleTime;
            driver.Start(_start);
            try
            {
                await LoadAsync(new LiveProgress(driver, _view, _faults)).ConfigureAwait(false);
                driver.Finish();
                quiet = await DrainAsync(driver).ConfigureAwait(false);
                await _faults.FinishAsync().ConfigureAwait(false);
            }
            catch (OperationCanceledException) when (_cancellation.IsCancellationRequested && IsMeasuring)
            {
                partial = true;
                driver.Stop();
            }
            // Disconnect before taking the time: acknowledgements after the end of the run would be compared with the commits until then.
            await driver.DisconnectAsync().ConfigureAwait(false);
            VirtualTime end = quiet ?? MonotonicClock.Instance.Now;
            await StopAsync().ConfigureAwait(false);
            return Result(driver, end, watch.Elapsed.TotalSeconds, partial);
        }
    }

    /// <summary>Whether the measurement window has begun.</summary>
    private bool IsMeasuring => MonotonicClock.Instance.Now > _start + _experiment.Warmup;

    private async Task AwaitLeaderAsync()
    {
        // In a scale model, a single election may take minutes.
        TimeSpan patience = ReadyTimeout + (_experiment.Consensus.ElectionTimeoutMax.ToTimeSpan() * ReadyElections);
        var timeout = Stopwatch.StartNew();
        while (true)
        {
            _view.Update();
            ThrowIfBroken();
            // All nodes have applied the first entry of the leader's term, so business and slim nodes receive the committed stream too.
            if (_view.CanCommit && _view.Committed > 0 && Followers.All(n => _view.AppliedBy(n) > 0 || _faults.Down.Contains(n)))
                return;
            if (timeout.Elapsed > patience)
                throw new LiveRunException($"After {patience.TotalSeconds:0} s "
                    + $"{(_view.CanCommit ? "not all nodes follow the leader" : "no leader is elected")}; "
                    + (_nodes.Logs.Count == 0 ? "this machine may be too busy." : $"the output of the nodes is in {_options.WorkFolder}."))
                {
                    Evidence = _nodes.Logs,
                };
            await Task.Delay(Tick, _cancellation).ConfigureAwait(false);
        }
    }

    private async Task PlaceLeaderAsync()
    {
        if (_options.FirstLeader.IsNone)
            return;
        var placement = new LeaderPlacement(_view, _faults.SendAsync, _experiment.Consensus.ElectionTimeoutMax);
        if (await placement.MoveToAsync(_options.FirstLeader, _cancellation).ConfigureAwait(false) is { } failed)
            _warnings.Add(failed);
    }

    /// <summary>Nodes that are up and have not applied everything that others have.</summary>
    private IEnumerable<NodeId> Lagging => _view.Lagging(Followers.Where(n => !_faults.Down.Contains(n)));

    /// <summary>Validators that are up and do not vote yet.</summary>
    private IEnumerable<NodeId> Rejoining => _view.Rejoining(_nodes.Nodes.Where(n => !_faults.Down.Contains(n)));

    /// <summary>Nodes that apply committed entries.</summary>
    private IEnumerable<NodeId> Followers => _experiment.Deployment.Containers
        .Where(c => c.Role != NodeRole.Slim || c.Follow != StreamContent.None).SelectMany(c => c.Nodes);

    private async Task LoadAsync(LiveProgress progress)
    {
        using var self = Process.GetCurrentProcess();
        while (true)
        {
            Duration now = MonotonicClock.Instance.Now - _start;
            _view.Update();
            ThrowIfBroken();
            if (now >= Duration.Zero)
            {
                self.Refresh();
                _driverUsage.Add(VirtualTime.Zero + now, (long)self.TotalProcessorTime.TotalNanoseconds);
            }
            if (now >= _experiment.LoadTime)
                return;
            await _faults.FireDueAsync(now).ConfigureAwait(false);
            _options.Progress?.Invoke(progress.Next(Duration.Max(Duration.Zero, now)));
            await Task.Delay(Tick, _cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Waits until the cluster has settled: nothing is in flight, no fault is in progress, all running nodes have applied the same
    /// entries, and all voters vote.</summary>
    /// <returns>When it had settled; null if it did not within the drain time.</returns>
    private async Task<VirtualTime?> DrainAsync(LoadDriver driver)
    {
        Duration limit = _experiment.LoadTime + _experiment.Drain;
        (bool Settled, long Committed) before = (false, 0);
        while (true)
        {
            // Journals are read one after the other. If all nodes agree twice in a row, at the same index, they also agreed in between: at
            // this time.
            VirtualTime at = MonotonicClock.Instance.Now;
            _view.Update();
            ThrowIfBroken();
            bool settled = driver.Open == 0 && _view.InFlight == 0 && _faults.AreOver && !Lagging.Any() && !Rejoining.Any();
            if (settled && before == (true, _view.Committed))
                return at;
            if (at - _start >= limit)
            {
                WarnUnsettled();
                return null;
            }
            before = (settled, _view.Committed);
            await _faults.FireDueAsync(at - _start).ConfigureAwait(false);
            await Task.Delay(Tick, _cancellation).ConfigureAwait(false);
        }
    }

    private void WarnUnsettled()
    {
        string[] reasons =
        [
            .. _faults.AreOver ? [] : (string[])["a fault was still in progress"],
            .. Lagging.Select(n => $"{n} had not applied everything that others had"),
            .. Rejoining.Select(n => $"{n} did not vote yet")
        ];
        if (reasons.Length > 0)
            _warnings.Add(new Warning("live.not-settled",
                $"The drain time ended before the cluster had settled: {string.Join(", ", reasons)}. Set a longer `drain`."));
    }

    private async Task StopAsync()
    {
        await _nodes.StopAsync().ConfigureAwait(false);
        _view.Update();
        ThrowIfFailed();
    }

    private LiveOutcome Result(LoadDriver driver, VirtualTime end, double seconds, bool partial)
    {
        var replay = new RunReplay(_experiment, _start, _faults.Events, _options.Events);
        RunFolder folder = _nodes.Folder;
        replay.Replay([.. _nodes.Nodes.Select(folder.JournalOf), Path.Combine(_options.WorkFolder, DriverFolder)], _turns, end);
        var audit = new LogAudit(
            _experiment, [.. replay.Recorder.Members.Voters.Select(folder.DataOf)], [.. _faults.Damaged.Select(folder.DataOf)]);
        AuditFindings findings = audit.Run(replay.Recorder, driver.Acknowledged, replay.Up);
        foreach (string violation in findings.Violations.Concat(_faults.Violations))
            replay.Recorder.Safety.Note(violation);
        var warnings = new List<Warning>([.. _budgets.Warnings, .. _faults.Warnings, .. _warnings, .. BudgetCuts.Warnings(_experiment)]);
        if (findings.IsByBatchAlone)
            warnings.Add(new Warning("live.audit-by-batch",
                "The logs were compacted during the run, so acknowledgements were compared with them by batch, not by transaction. "
                + "A larger `consensus.retainedEntries` keeps the whole logs."));
        if (driver.Lateness > Duration.FromMilliseconds(50))
            warnings.Add(new Warning("live.driver-late", FormattableString.Invariant(
                $"The load driver was up to {driver.Lateness.Milliseconds:0} ms late for lack of CPU time. Finality includes it.")));
        var usage = new ProcessorUsage(replay.Usage, _options.Command is null ? null : _driverUsage, replay.IdleCores);
        RunResult result = new LiveResultBuilder(_experiment, _options.Identity, replay, new LiveRunFacts
        {
            Partial = partial,
            WallSeconds = seconds,
            Restarts = _faults.Restarts,
            StartupMs = _faults.StartupMs,
            Faults = [.. _faults.Spans],
            Audit = findings.ByBatch,
            CommittedUnacknowledged = findings.CommittedUnacknowledged,
            Lost = findings.Lost,
            ThrottledMs = _budgets.ThrottledMs(),
            MemoryKills = _budgets.MemoryKills(),
            DriverCpuNanoseconds = usage.Driver(_experiment.Warmup, _experiment.LoadTime) * _experiment.Duration.Nanoseconds,
            Warnings = warnings,
        }).Build();
        return new LiveOutcome(result, usage);
    }

    /// <summary>Number of transactions to create and sign before the load starts: all of the load, up to 500 MB.</summary>
    private long PreparedTransactions()
    {
        double load = _experiment.Workload.Stages.Sum(s => (s.From.PerSecond + s.To.PerSecond) / 2 * (s.End - s.Start).Seconds);
        return (long)Math.Min(load * 1.05, 500e6 / (_experiment.Workload.TransactionSize + _experiment.Crypto.SignatureSize).Bytes);
    }

    private void OnDied(NodeId node)
    {
        _turns.Add((node, MonotonicClock.Instance.Now, true));
        _view.Died(node);
    }

    private void ThrowIfFailed()
    {
        if (_view.Failures.Count > 0)
            throw new LiveRunException(
                $"A node stopped because an invariant was violated: {_view.Failures[0]}. Data and journals are in {_options.WorkFolder}.")
            {
                Evidence = [_options.WorkFolder],
            };
    }

    private void ThrowIfBroken()
    {
        ThrowIfFailed();
        foreach (NodeId node in _nodes.Nodes)
        {
            if (_faults.Down.Contains(node) || _nodes.IsUp(node) || _faults.Explain(node))
                continue;
            _view.Update(); // Its journal may name a violation by now.
            ThrowIfFailed();
            throw _nodes.Of(node).WhyEnded(node);
        }
    }
}
