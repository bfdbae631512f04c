using System.Buffers.Binary;
using Aurigraph.Experiment.Faults;
using Aurigraph.Live.Journal;
using Aurigraph.Live.Load;
using Aurigraph.Live.Nodes.Orders;
using Aurigraph.Live.Time;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Audits;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;

namespace Aurigraph.Testbed.Hosts;

/// <summary>A host of a live run that is on a worker. It copies the journals that the worker sends into the folder of the run.</summary>
internal sealed class RemoteHost : IRunHost
{
    private readonly Lock _gate = new();
    private readonly JoinedHost _worker;
    private readonly RunFolder _folder;
    private readonly ClockComparisons _comparisons = new();
    private readonly Dictionary<NodeId, MappedJournal> _journals = [];
    private readonly Dictionary<NodeId, HostFailure> _failures = [];

    // The number of the start by which each node is up. An end that the worker reports counts only for that start.
    private readonly Dictionary<NodeId, int> _lives = [];
    private HostState _state = new(VirtualTime.Zero);
    private LatencyHistogram _recent = new();
    private IReadOnlyList<(VirtualTime From, VirtualTime Until)> _silences = [];
    private int _number;
    private bool _isClosed;

    /// <summary>Follows a worker from now on.</summary>
    public RemoteHost(JoinedHost worker, HostMachine machine, IReadOnlyList<NodeId> nodes, RunFolder folder)
    {
        (_worker, Machine, Nodes, _folder) = (worker, machine, nodes, folder);
        (worker.Comparisons, worker.Heard) = (_comparisons, Take);
    }

    /// <inheritdoc/>
    public HostMachine Machine { get; }

    /// <inheritdoc/>
    public IReadOnlyList<NodeId> Nodes { get; }

    /// <inheritdoc/>
    public HostState State
    {
        get
        {
            lock (_gate)
                return _state with { Silence = _worker.Silence, Silences = _silences, Loss = _worker.Loss };
        }
    }

    /// <summary>The latest counters of its processors; null if there are none.</summary>
    public ProcessorTicks? Ticks { get; private set; }

    /// <inheritdoc/>
    public HostClock Clock => _comparisons.Fit();

    /// <inheritdoc/>
    public Acknowledgements Acknowledged { get; } = new();

    /// <inheritdoc/>
    public IReadOnlyList<string> Logs => [];

    /// <inheritdoc/>
    public bool IsUp(NodeId node)
    {
        lock (_gate)
            return _lives.ContainsKey(node) && _worker.Loss is null;
    }

    /// <inheritdoc/>
    public async Task<bool> StartAsync(NodeId node, CancellationToken cancellation)
    {
        int life;
        lock (_gate)
            life = _lives[node] = ++_number;
        try
        {
            return await _worker.TryAsync<bool>(new HostRequest.StartNode(node, life)).WaitAsync(cancellation).ConfigureAwait(false);
        }
        catch (LiveRunException)
        {
            lock (_gate)
                End(node, life);
            throw;
        }
    }

    /// <inheritdoc/>
    public void Send(NodeId node, NodeOrder order) => _worker.Tell(new HostRequest.Order(node, $"{order}"));

    /// <inheritdoc/>
    public Action Pause(IReadOnlyList<NodeId> nodes)
    {
        int number;
        lock (_gate)
            number = ++_number;
        _worker.Tell(new HostRequest.Pause(number, [.. nodes]));
        return () => _worker.Tell(new HostRequest.Resume(number));
    }

    /// <inheritdoc/>
    public Task KillAsync(IReadOnlyList<NodeId> nodes)
    {
        lock (_gate)
        {
            foreach (NodeId node in nodes)
                _lives.Remove(node);
        }
        return _worker.TryAsync(new HostRequest.Kill([.. nodes]));
    }

    /// <inheritdoc/>
    public Task StopAsync() => _worker.TryAsync(new HostRequest.StopNodes());

    /// <inheritdoc/>
    public LiveRunException WhyEnded(NodeId node)
    {
        lock (_gate)
            return (_failures.GetValueOrDefault(node) ?? new HostFailure($"{node} did not start.", false, false)).On(_worker.Id);
    }

    /// <inheritdoc/>
    public LatencyHistogram TakeRecentFinality()
    {
        lock (_gate)
            return Interlocked.Exchange(ref _recent, new LatencyHistogram());
    }

    /// <inheritdoc/>
    public Task<bool> ChangeDiskAsync(NodeId node, DiskAfterCrash disk) => _worker.TryAsync<bool>(new HostRequest.ChangeDisk(node, disk));

    /// <inheritdoc/>
    public Task ConnectDriverAsync(CancellationToken cancellation) =>
        _worker.TryAsync(new HostRequest.ConnectDriver()).WaitAsync(cancellation);

    /// <inheritdoc/>
    public void StartLoad(VirtualTime start) => _worker.Tell(new HostRequest.StartLoad(start));

    /// <inheritdoc/>
    public Task EndLoadAsync(bool submitsRest) => _worker.TryAsync(new HostRequest.EndLoad(submitsRest));

    /// <inheritdoc/>
    public Task DisconnectDriverAsync() => _worker.TryAsync(new HostRequest.DisconnectDriver());

    /// <inheritdoc/>
    public async Task<HostLimits?> LimitsAsync() =>
        await _worker.TryAsync<HostLimits>(new HostRequest.Limits()).ConfigureAwait(false) is not { } limits ? null
        : limits with { Warnings = [.. limits.Warnings.Select(w => w with { Text = $"On host {_worker.Id}: {w.Text}" })] };

    /// <inheritdoc/>
    public async Task<IReadOnlyList<DiskSurvey>?> SurveyAsync(IReadOnlyList<NodeId> nodes) =>
        await _worker.TryAsync<DiskSurvey[]>(new HostRequest.Survey([.. nodes])).ConfigureAwait(false);

    /// <inheritdoc/>
    public Task<LogCount?> CountAsync(NodeId holder, LogIndex upTo, IReadOnlyList<(ulong First, long Count)> acknowledged) =>
        _worker.TryAsync<LogCount>(new HostRequest.Count(holder, upTo, [.. acknowledged]));

    /// <summary>Stops following the worker. Its nodes end when <see cref="HostSites"/> closes the run there.</summary>
    public ValueTask DisposeAsync()
    {
        lock (_gate)
        {
            (_isClosed, _worker.Heard) = (true, null);
            foreach (MappedJournal journal in _journals.Values)
                journal.Dispose();
        }
        return ValueTask.CompletedTask;
    }

    private void Take(HostMessage message, Duration silence)
    {
        lock (_gate)
        {
            if (_isClosed || _worker.Loss is not null)
                return;
            if (silence > HostState.SilentAfter)
                _silences = [.. _silences, (MonotonicClock.Instance.Now - silence, MonotonicClock.Instance.Now)];
            foreach (JournalPart part in (message as HostMessage.Journals)?.Parts ?? (message as HostMessage.Report)?.Parts ?? [])
                Copy(part);
            if (message is HostMessage.Report report)
                Note(report);
        }
    }

    private void Copy(JournalPart sent)
    {
        if (!_journals.TryGetValue(sent.Node, out MappedJournal? journal))
            _journals[sent.Node] = journal = new(sent.Node.IsNone ? _folder.DriverJournalOf(_worker.Id) : _folder.JournalOf(sent.Node));
        for (ReadOnlySpan<byte> left = sent.Records; !left.IsEmpty;)
        {
            int length = BinaryPrimitives.ReadInt32LittleEndian(left);
            journal.Add(left.Slice(sizeof(int), length));
            left = left[(sizeof(int) + length)..];
        }
    }

    private void Note(HostMessage.Report report)
    {
        (_state, Ticks) = (report.State, report.Ticks ?? Ticks);
        foreach ((ulong first, int count) in report.Acknowledged)
            Acknowledged.Add(first, count);
        if (report.Finality is { } finality)
            _recent.Add(finality);
        foreach ((NodeId node, int life, HostFailure why) in report.Ended)
        {
            _failures[node] = why;
            End(node, life);
        }
    }

    private void End(NodeId node, int life)
    {
        if (_lives.GetValueOrDefault(node) == life)
            _lives.Remove(node);
    }
}
