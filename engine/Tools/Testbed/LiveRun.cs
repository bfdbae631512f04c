using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Faults;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Processes;
using Aurigraph.Units;
using Aurigraph.Worlds;

namespace Aurigraph.Testbed;

/// <summary>Runs a scenario on real sockets, disks and clocks, on this machine or on the hosts of a cluster: starts the nodes, submits the
/// load, injects the faults, waits until nothing is in flight, and stops the nodes.</summary>
public sealed class LiveRun : IAsyncDisposable
{
    private const int ReadyElections = 10;
    private static readonly TimeSpan ReadyTimeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50);
    private static readonly Duration Lead = Duration.FromMilliseconds(500);

    /// <summary>The drain of a run that ends because a host is lost.</summary>
    private static readonly Duration ShortDrain = Duration.FromSeconds(5);

    private readonly LiveRunOptions _options;
    private readonly ExperimentDefinition _experiment;
    private readonly ProcessGroup<IRunHost> _hosts;
    private readonly HashSet<IRunHost> _lost = [];
    private readonly HashSet<IRunHost> _silent = [];
    private readonly RunRecords _records;
    private readonly Janitor? _janitor;
    private readonly LiveFaults _faults;
    private readonly ClusterView _view;
    private readonly CancellationToken _cancellation;
    private VirtualTime _start;

    private LiveRun(LiveRunOptions options, CancellationToken cancellation)
    {
        (_options, _experiment, _cancellation) = (options, options.Experiment, cancellation);
        _hosts = new ProcessGroup<IRunHost>(options.Hosts ?? [new LocalHost(options, _experiment.Deployment.Containers)]);
        _janitor = options.Hosts is null || options.KeepsFolder ? null : new Janitor(options.WorkFolder, []);
        _view = new ClusterView(_hosts.Nodes.ToDictionary(n => n, new RunFolder(options.WorkFolder).JournalOf),
            [.. _experiment.FirstVoters], _experiment.Consensus.Quorum);
        _faults = new LiveFaults(_experiment, _view, _hosts, cancellation);
        _records = new RunRecords(options, _hosts, _faults);
        _faults.Died += _view.Died;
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
        await _hosts.DisposeAsync().ConfigureAwait(false);
        _view.Dispose();
        _janitor?.Dispose();
    }

    private async Task<LiveOutcome> RunAsync()
    {
        // The hosts of a cluster have asked when they were prepared.
        if (_options.Hosts is null)
            await ServiceRefusal.ThrowIfAnyAsync(_experiment, _options.RequiredServices, _hosts.Nodes, _cancellation)
                .ConfigureAwait(false);
        foreach (Warning note in Notes())
        {
            _options.Log($"warning: {note.Text}");
            _records.Warnings.Add(note);
        }
        await _hosts.StartAsync(_hosts.Nodes.Except(_faults.Down), _cancellation).ConfigureAwait(false);
        await AwaitLeaderAsync().ConfigureAwait(false);
        await PlaceLeaderAsync().ConfigureAwait(false);
        if (_options.WhileRunning is { } whileRunning)
            await whileRunning(new AddressBook(_experiment), _cancellation).ConfigureAwait(false);
        await OnAllAsync(h => h.ConnectDriverAsync(_cancellation)).ConfigureAwait(false);
        ThrowIfLost();
        _start = MonotonicClock.Instance.Now + Lead + _options.IdleTime + _hosts.All.Max(h => h.Clock.Bound);
        foreach (IRunHost host in _hosts.All)
            host.StartLoad(host.Clock.ToHost(_start));
        (VirtualTime? quiet, bool isStopped) = (null, false);
        try
        {
            bool isWhole = await LoadAsync(new LiveProgress(_hosts.All, _view, _faults)).ConfigureAwait(false);
            // A silent host must not hold up the faults that are due.
            Task ending = OnAllAsync(h => h.EndLoadAsync(submitsRest: isWhole));
            quiet = await DrainAsync(ending).ConfigureAwait(false);
            await _faults.FinishAsync().ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (_cancellation.IsCancellationRequested && IsMeasuring)
        {
            isStopped = true;
        }
        // Disconnect before taking the time: acknowledgements after the end of the run would be compared with the commits until then.
        await OnAllAsync(h => h.DisconnectDriverAsync()).ConfigureAwait(false);
        VirtualTime end = quiet ?? MonotonicClock.Instance.Now;
        if (quiet is null && _experiment.Live.Services.Postgres is not null)
            _records.Warnings.Add(ExportEnd.Unsettled);
        await StopAsync().ConfigureAwait(false);
        return await _records.OutcomeAsync(_start, end, isStopped).ConfigureAwait(false);
    }

    /// <summary>What the run does not honour. A cluster has real hosts, and a real network between them.</summary>
    private IEnumerable<Warning> Notes() => _options.Hosts is null
        ? IgnoredSettings.OfLiveRun(_experiment).Prepend(NetworkNotes.OfRun(_experiment)).OfType<Warning>()
        : IgnoredSettings.OfLiveRun(_experiment with { Deployment = _experiment.Deployment with { Hosts = [] } })
            .Prepend(_experiment.Live.EmulateNetwork ? NetworkNotes.OfRun(_experiment) : null).Append(FailoverNote()).OfType<Warning>();

    private Warning? FailoverNote() =>
        GatewayChecks.AreRun(_experiment) && _experiment.Deployment.Nodes(_experiment.Workload.SubmitTo).GroupBy(_hosts.Of).Skip(1).Any()
            ? new Warning("live.failover-within-host",
                "Each host has a load driver of its own, so clients fail over only to nodes of their host.")
            : null;

    private Task OnAllAsync(Func<IRunHost, Task> action) => Task.WhenAll(_hosts.All.Select(action));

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
            ThrowIfLost();
            ThrowIfBroken();
            // All nodes have applied the first entry of the leader's term, so business and slim nodes receive the committed stream too.
            if (_view.CanCommit && _view.Committed > 0 && Followers.All(n => _view.AppliedBy(n) > 0 || _faults.Down.Contains(n)))
                return;
            if (timeout.Elapsed > patience)
            {
                string[] logs = [.. _hosts.All.SelectMany(h => h.Logs)];
                throw new LiveRunException($"After {patience.TotalSeconds:0} s "
                    + $"{(_view.CanCommit ? "not all nodes follow the leader" : "no leader is elected")}; "
                    + (logs.Length == 0 ? "a machine may be too busy." : $"the output of the nodes is in {_options.WorkFolder}."))
                {
                    Evidence = logs,
                };
            }
            await Task.Delay(Tick, _cancellation).ConfigureAwait(false);
        }
    }

    private async Task PlaceLeaderAsync()
    {
        if (_options.FirstLeader.IsNone)
            return;
        var placement = new LeaderPlacement(_view, _faults.SendAsync, _experiment.Consensus.ElectionTimeoutMax);
        if (await placement.MoveToAsync(_options.FirstLeader, _cancellation).ConfigureAwait(false) is { } failed)
            _records.Warnings.Add(failed);
    }

    /// <summary>Nodes that are up and have not applied everything that others have.</summary>
    private IEnumerable<NodeId> Lagging => _view.Lagging(Followers.Where(n => !_faults.Down.Contains(n)));

    /// <summary>Validators that are up and do not vote yet.</summary>
    private IEnumerable<NodeId> Rejoining => _view.Rejoining(_hosts.Nodes.Where(n => !_faults.Down.Contains(n)));

    /// <summary>Nodes that apply committed entries.</summary>
    private IEnumerable<NodeId> Followers => _experiment.Deployment.Containers
        .Where(c => c.Role != NodeRole.Slim || c.Follow != StreamContent.None).SelectMany(c => c.Nodes);

    /// <summary>The longest time since the run heard from a host that is lost.</summary>
    private Duration LostFor => _lost.Select(h => h.State.Silence).DefaultIfEmpty().Max();

    /// <summary>Lets the load go on until its end. After the loss of a host it goes on only for long enough to show how the others
    /// cope.</summary>
    /// <returns>Whether it reached its end.</returns>
    private async Task<bool> LoadAsync(LiveProgress progress)
    {
        while (true)
        {
            Duration now = MonotonicClock.Instance.Now - _start;
            _view.Update();
            ThrowIfBroken();
            if (now >= Duration.Zero)
                _records.SampleDrivers(now);
            if (now >= _experiment.LoadTime || LostFor >= HostState.Patience)
                return now >= _experiment.LoadTime;
            await _faults.FireDueAsync(now).ConfigureAwait(false);
            _options.Progress?.Invoke(progress.Next(Duration.Max(Duration.Zero, now)));
            await Task.Delay(Tick, _cancellation).ConfigureAwait(false);
        }
    }

    /// <summary>Waits until the cluster has settled: nothing is in flight, no fault is in progress, all running nodes have applied the same
    /// entries, and all voters vote.</summary>
    /// <param name="ending">Completes when the drivers have submitted their last transactions.</param>
    /// <returns>When it had settled; null if it did not within the drain time.</returns>
    private async Task<VirtualTime?> DrainAsync(Task ending)
    {
        Duration limit = _experiment.LoadTime + _experiment.Drain;
        (bool Settled, long Committed) before = (false, 0);
        while (true)
        {
            // Journals are read one after the other. If all nodes agree twice in a row, at the same index, they also agreed in between: at
            // this time.
            VirtualTime at = MonotonicClock.Instance.Now;
            bool isKnown = ending.IsCompleted && !_hosts.All.Any(h => h.State.IsSilent);
            if (isKnown)
                await ending.ConfigureAwait(false);
            _view.Update();
            ThrowIfBroken();
            bool settled = isKnown && _hosts.All.Except(_lost).All(h => h.State.Open == 0) && _view.InFlight == 0 && _faults.AreOver
                && !Lagging.Any() && !Rejoining.Any();
            if (settled && before == (true, _view.Committed))
                return at;
            if ((isKnown && at - _start >= limit) || LostFor >= HostState.Patience + ShortDrain)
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
        if (reasons.Length > 0 && _lost.Count == 0)
            _records.Warnings.Add(new Warning("live.not-settled",
                $"The drain time ended before the cluster had settled: {string.Join(", ", reasons)}. Set a longer `drain`."));
    }

    private async Task StopAsync()
    {
        await _hosts.StopAsync().ConfigureAwait(false);
        NoticeHosts();
        _view.Update();
        ThrowIfFailed();
    }

    private void NoticeHosts()
    {
        foreach (IRunHost host in _hosts.All.Where(h => h.State.Loss is not null && _lost.Add(h)))
        {
            _options.Log($"Host {host.Machine.Id} is lost: {host.State.Loss}. Its nodes count as down, and the result will be partial.");
            _faults.Lose(host.Nodes);
        }
        foreach (IRunHost host in _hosts.All.Except(_lost))
        {
            bool isSilent = host.State.IsSilent;
            if (isSilent ? _silent.Add(host) : _silent.Remove(host))
                _options.Log($"Host {host.Machine.Id} " + (isSilent ? "does not answer. The run goes on." : "answers again."));
        }
    }

    private void ThrowIfLost()
    {
        if (_hosts.All.FirstOrDefault(h => h.State.Loss is not null) is { } lost)
            throw new LiveRunException($"Host {lost.Machine.Id} was lost before the load began: {lost.State.Loss}. Nothing was measured.")
            {
                IsRefusal = true,
            };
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
        NoticeHosts();
        foreach (NodeId node in _hosts.Nodes)
        {
            if (_faults.Down.Contains(node) || _hosts.IsUp(node) || _hosts.Of(node).State.Loss is not null || _faults.Explain(node))
                continue;
            _view.Update(); // Its journal may name a violation by now.
            ThrowIfFailed();
            throw _hosts.Of(node).WhyEnded(node);
        }
    }
}
