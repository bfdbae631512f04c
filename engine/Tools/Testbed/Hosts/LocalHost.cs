using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Live.Journal;
using Aurigraph.Live.Load;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.Measurement;
using Aurigraph.Storage.Faults;
using Aurigraph.Storage.Machines;
using Aurigraph.Testbed.Audits;
using Aurigraph.Testbed.Budgets;
using Aurigraph.Testbed.Emulation;
using Aurigraph.Testbed.Processes;
using Aurigraph.Testbed.Speed;
using Aurigraph.Testbed.Systems;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Hosts;

/// <summary>Runs containers of a live run on this machine, under their limits. A run without a cluster has one such host with all
/// containers; a worker has one with those of its host. Disposing kills the nodes.</summary>
public sealed class LocalHost : IRunHost
{
    /// <summary>Nodes limit their own warm-up, but one that follows no leader begins it late.</summary>
    private static readonly TimeSpan WarmUpPatience = TimeSpan.FromSeconds(4);

    private readonly LiveRunOptions _options;
    private readonly ExperimentDefinition _experiment;
    private readonly RunFolder _folder;
    private readonly DataDisk _disk;
    private readonly ContainerBudgets _budgets;
    private readonly HardwareEmulation? _hardware;
    private readonly Janitor _janitor;
    private readonly RunProcesses _launches;
    private readonly ProcessGroup<INodeProcess> _processes;
    private MappedJournal? _journal;
    private LoadDriver? _driver;
    private SpeedSampler? _speed;
    private Warning? _exportWarning;

    /// <summary>Creates the control groups. No node runs yet.</summary>
    /// <param name="options">The run, with a folder on this machine.</param>
    /// <param name="containers">The containers on this machine; at least one.</param>
    public LocalHost(LiveRunOptions options, IReadOnlyList<Container> containers)
    {
        (_options, _experiment, _folder) = (options, options.Experiment, new RunFolder(options.WorkFolder));
        _disk = DataDisk.Of(Directory.CreateDirectory(options.WorkFolder).FullName);
        options.Log(_disk.Warning is { } hidden ? $"warning: {hidden.Text}" : $"The files of nodes are on {_disk.Description}.");
        _budgets = new ContainerBudgets(_experiment.Deployment with { Containers = containers }, _experiment.Live.CoreShare,
            isolated: options.Command is not null, Environment.ProcessorCount, SystemCalls.Current, _experiment.Live.EmulateHardware);
        _hardware = _experiment.Live.EmulateHardware ? new HardwareEmulation(options, _budgets) : null;
        foreach (Warning unlimited in (_hardware?.Gaps ?? []).Prepend(_budgets.Failure).OfType<Warning>())
            options.Log($"warning: {unlimited.Text}");
        _janitor = new Janitor(options.KeepsFolder ? null : options.WorkFolder, _budgets.Folders);
        _launches = new RunProcesses(options, containers, _budgets);
        _processes = new ProcessGroup<INodeProcess>(_launches.All);
    }

    /// <inheritdoc/>
    public HostMachine Machine => new(null, _options.Identity.Environment);

    /// <inheritdoc/>
    public IReadOnlyList<NodeId> Nodes => _processes.Nodes;

    /// <inheritdoc/>
    public HostState State => new(MonotonicClock.Instance.Now)
    {
        Submitted = _driver?.Submitted ?? 0,
        Unsent = _driver?.Unsent ?? 0,
        Refused = _driver?.Refused ?? 0,
        Open = _driver?.Open ?? 0,
        GoodputTps = _driver?.GoodputTps,
        Lateness = _driver?.Lateness ?? Duration.Zero,
        DriverCpu = new Duration((long)Environment.CpuUsage.TotalTime.TotalNanoseconds),
    };

    /// <inheritdoc/>
    public HostClock Clock => HostClock.Same;

    /// <inheritdoc/>
    public Acknowledgements Acknowledged => _driver?.Acknowledged ?? new Acknowledgements();

    /// <inheritdoc/>
    public IReadOnlyList<string> Logs => _launches.Logs;

    /// <summary>Its driver; null if it has no node that admits transactions.</summary>
    internal LoadDriver? Driver => _driver;

    /// <summary>The data folder of a node.</summary>
    internal string DataOf(NodeId node) => _folder.DataOf(node);

    /// <inheritdoc/>
    public bool IsUp(NodeId node) => _processes.IsUp(node);

    /// <inheritdoc/>
    public Task<bool> StartAsync(NodeId node, CancellationToken cancellation)
    {
        Task<bool> Start() => _processes.Of(node).StartAsync(node, cancellation);
        return _hardware?.StartAtFullSpeedAsync(node, Start) ?? Start();
    }

    /// <inheritdoc/>
    public void Send(NodeId node, NodeOrder order) => _processes.Of(node).Send(node, order);

    /// <inheritdoc/>
    public Action Pause(IReadOnlyList<NodeId> nodes) => _processes.Pause(nodes);

    /// <inheritdoc/>
    public Task KillAsync(IReadOnlyList<NodeId> nodes) => _processes.KillAsync(nodes);

    /// <inheritdoc/>
    public async Task StopAsync()
    {
        await LiftBudgetsAsync().ConfigureAwait(false);
        _exportWarning = await ExportEnd.AwaitAsync(_experiment, this).ConfigureAwait(false);
        await _processes.StopAsync().ConfigureAwait(false);
    }

    /// <inheritdoc/>
    public LiveRunException WhyEnded(NodeId node) => _processes.Of(node).WhyEnded(node);

    /// <inheritdoc/>
    public LatencyHistogram TakeRecentFinality() => _driver?.TakeRecentFinality() ?? new LatencyHistogram();

    /// <inheritdoc/>
    public Task<bool> ChangeDiskAsync(NodeId node, DiskAfterCrash disk)
    {
        string folder = _folder.DataOf(node);
        if (disk == DiskAfterCrash.Wiped)
            Directory.Delete(folder, recursive: true);
        else if (disk == DiskAfterCrash.Torn)
            LogDamage.TearWrite(LocalMachine.At(folder));
        return Task.FromResult(disk == DiskAfterCrash.Damaged && LogDamage.FlipBit(LocalMachine.At(folder)));
    }

    /// <inheritdoc/>
    public async Task ConnectDriverAsync(CancellationToken cancellation)
    {
        ChildProcess[] children = [.. _processes.All.OfType<ChildProcess>()];
        await Task.WhenAny(Task.WhenAll(children.Select(child => child.Warm)), Task.Delay(WarmUpPatience, cancellation))
            .ConfigureAwait(false);
        var addresses = new AddressBook(_experiment);
        NodeId[] admitting = [.. _experiment.Deployment.Nodes(_experiment.Workload.SubmitTo)];
        NodeId[] own = [.. admitting.Intersect(Nodes)];
        if (own.Length == 0)
            return;
        _journal = new MappedJournal(_folder.DriverJournalOf(null));
        _driver = new LoadDriver(_experiment, _options.Digest, admitting.ToDictionary(n => n, addresses.Peers),
            new JournalProbe(MonotonicClock.Instance, _journal), 0, _options.Log, own);
        try
        {
            // The nodes are known to run, but on a slow machine they may still be compiling.
            await _driver.ConnectAsync(attempts: 10, cancellation).ConfigureAwait(false);
        }
        catch (ConnectionException refused)
        {
            throw new LiveRunException($"the load driver cannot connect: {refused.Message}", refused);
        }

        if (children.Length > 0)
            await _driver.WarmUpAsync(_options.Log, cancellation).ConfigureAwait(false);

        // This is time enough for a load that nodes sustain on cores which they share with the driver. Signing takes about half as long
        // as a single check, but twice as long as all the work for a transaction that is checked in a group.
        double loadTimes = TransferVerifier.GainsFromGroups(_experiment.Crypto.Scheme) ? 2.5 : 0.5;
        var patience = Duration.Max(Duration.FromSeconds(5), _experiment.LoadTime * loadTimes);
        if (_driver.Prepare(PreparedTransactions((double)own.Length / admitting.Length), patience) is { } shortage)
            _options.Log($"warning: {shortage}");
        _hardware?.Impose();
    }

    /// <inheritdoc/>
    public void StartLoad(VirtualTime start)
    {
        _speed = new SpeedSampler(start, _experiment.LoadTime);
        _hardware?.OnLoad(start);
        _driver?.Start(start);
    }

    /// <inheritdoc/>
    public Task EndLoadAsync(bool submitsRest) =>
        _driver is not { } driver ? Task.CompletedTask : Task.Run(submitsRest ? driver.Finish : driver.Stop, CancellationToken.None);

    /// <inheritdoc/>
    public Task DisconnectDriverAsync() => _driver?.DisconnectAsync() ?? Task.CompletedTask;

    /// <inheritdoc/>
    public Task<HostLimits?> LimitsAsync() => Task.FromResult<HostLimits?>(new HostLimits(
        [.. _budgets.Warnings.Prepend(_exportWarning).Append(_disk.Warning).OfType<Warning>(), .. _hardware?.Gaps ?? []],
        _budgets.ThrottledMs(), _budgets.MemoryKills())
    {
        Speed = _speed?.Stop() ?? [],
        Emulation = _hardware?.Facts,
    });

    /// <inheritdoc/>
    public Task<IReadOnlyList<DiskSurvey>?> SurveyAsync(IReadOnlyList<NodeId> nodes) => Task.Run<IReadOnlyList<DiskSurvey>?>(() =>
        [.. nodes.Select(_folder.DataOf).Where(Directory.Exists).AsParallel().AsOrdered().Select(DiskSurvey.Of)]);

    /// <inheritdoc/>
    public Task<LogCount?> CountAsync(NodeId holder, LogIndex upTo, IReadOnlyList<(ulong First, long Count)> acknowledged) =>
        Task.Run<LogCount?>(() => LogCount.Of(_experiment, _folder.DataOf(holder), upTo, acknowledged));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_driver is not null)
            await _driver.DisposeAsync().ConfigureAwait(false);
        _journal?.Dispose();
        _speed?.Dispose();
        await LiftBudgetsAsync().ConfigureAwait(false);
        await _processes.DisposeAsync().ConfigureAwait(false);
        _budgets.Dispose();
        _janitor.Dispose();
    }

    private ValueTask LiftBudgetsAsync() => _hardware?.DisposeAsync() ?? ValueTask.CompletedTask;

    /// <summary>Number of transactions to create and sign before the load starts: a share of the load, up to 500 MB.</summary>
    private long PreparedTransactions(double share)
    {
        double load = _experiment.Workload.Stages.Sum(s => (s.From.PerSecond + s.To.PerSecond) / 2 * (s.End - s.Start).Seconds);
        return (long)Math.Min(load * share * 1.05, 500e6 / _experiment.TransactionBytes);
    }
}
