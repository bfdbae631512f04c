using Aurigraph.Checkers;
using Aurigraph.Experiment;
using Aurigraph.Node.Events;
using Aurigraph.Units;
using Aurigraph.Worlds.Events;
using Aurigraph.Worlds.Journal;
using Aurigraph.Worlds.Recording;

namespace Aurigraph.Testbed.Replay;

/// <summary>Replays the journals of a run to a recorder in the order of time. Also takes the samples that a simulation takes: transactions
/// in flight and health.</summary>
internal sealed class RunReplay
{
    private static readonly Duration Second = Duration.FromSeconds(1);
    private static readonly Duration IdleSpan = Duration.FromSeconds(1.5);

    private readonly ExperimentDefinition _experiment;
    private readonly ReplayClock _clock = new();
    private readonly JournalReplay _replay;
    private readonly SortedSet<NodeId> _up = [];
    private readonly Queue<(VirtualTime At, NodeEvent Event)> _faults;
    private readonly RunWindow _window;
    private readonly RecentCommits _commits;
    private readonly VirtualTime _start;
    private readonly Dictionary<NodeId, ((VirtualTime At, long Cpu) First, (VirtualTime At, long Cpu) Last)> _idle = [];
    private VirtualTime _replayedAt;
    private VirtualTime _nextSlice = VirtualTime.Zero + SteadinessRecorder.Slice;
    private VirtualTime _nextSecond = VirtualTime.Zero + Second;
    private long _probes;
    private long _passes;

    /// <summary>Prepares the replay of a run.</summary>
    /// <param name="experiment">The scenario that was run.</param>
    /// <param name="start">Start of the run, by its own clock.</param>
    /// <param name="faults">The events of injected faults, ordered by the time since the start of the run.</param>
    /// <param name="log">Receives all events; null for none.</param>
    public RunReplay(
        ExperimentDefinition experiment, VirtualTime start, IEnumerable<(VirtualTime At, NodeEvent Event)> faults, IEventLog? log)
    {
        _faults = new(faults);
        _experiment = experiment;
        _commits = new RecentCommits(experiment.Live.Slowdown);
        _window = new RunWindow(VirtualTime.Zero + experiment.Warmup, VirtualTime.Zero + experiment.LoadTime);
        Recorder = new Recorder(_clock, _window, new VotingConfiguration(experiment.FirstVoters, experiment.Consensus.Quorum),
            new SafetySettings(experiment.SafetyChecks, experiment.Consensus.Dissemination == DisseminationMode.Parallel),
            experiment.Consensus.Heartbeat)
        {
            Log = log,
            Mix = experiment.Workload.Mix,
            AppendDelay = experiment.Consensus.AppendDelay,
            Standstills = { BatchDelay = experiment.Batching.MaxDelay },
        };
        Resources = new ResourceRecorder(Recorder, experiment.Deployment.Containers);
        _replay = new JournalReplay(Recorder, _clock, start);
        _replay.Used += OnUsed;
        _start = start;
        foreach (NodeId node in experiment.Deployment.AllNodes.Except(experiment.Joining))
            _up.Add(node);
    }

    /// <summary>The recorder that receives the events.</summary>
    public Recorder Recorder { get; }

    /// <summary>What the nodes of each container did with transactions in each second.</summary>
    public ResourceRecorder Resources { get; }

    /// <summary>Resources used by each node.</summary>
    public SortedDictionary<NodeId, UsageLog> Usage { get; } = [];

    /// <summary>Cores used by all nodes together in the last 1.5 s before the load.</summary>
    public double IdleCores => _idle.Values.Sum(i =>
        i.Last.At > i.First.At ? (i.Last.Cpu - i.First.Cpu) / (double)(i.Last.At - i.First.At).Nanoseconds : 0);

    /// <summary>The measurement window.</summary>
    public RunWindow Window => _window;

    /// <summary>End of the run, from its start.</summary>
    public VirtualTime End { get; private set; }

    /// <summary>Share of health probes that passed; 1 if there were none.</summary>
    public double PassRate => _probes == 0 ? 1 : (double)_passes / _probes;

    /// <summary>Nodes that were up at the end.</summary>
    public IReadOnlySet<NodeId> Up => _up;

    /// <summary>Steps whose cause could only be in the journals of a lost host.</summary>
    public long Unproven { get; private set; }

    /// <summary>Replays all journals.</summary>
    /// <param name="hosts">The journals of each host.</param>
    /// <param name="end">End of the run, by its own clock. Later records were written while the nodes stopped and are ignored.</param>
    /// <exception cref="LiveRunException">A journal cannot be read.</exception>
    public void Replay(IReadOnlyList<HostJournals> hosts, VirtualTime end)
    {
        var merge = new JournalMerge(hosts, _start, e => _experiment.SafetyChecks && SafetyProbe.LacksCause(Recorder.Safety, e));
        try
        {
            foreach (RunStep step in merge.Until(end))
                Take(step);
        }
        catch (Exception problem) when (problem is FormatException or InvalidDataException or ArgumentException)
        {
            throw new LiveRunException($"A journal of the run cannot be read: {problem.Message}", problem);
        }
        End = _replay.FromStart(end);
        AdvanceTo(End);
        _replay.End(end);
        Resources.Add(End);
    }

    private void Take(RunStep step)
    {
        AdvanceTo(_replay.FromStart(step.At));
        _replayedAt = step.At;
        Recorder.Safety.IsCauseUnknown = step.IsCauseUnknown;
        Unproven += step.IsCauseUnknown ? 1 : 0;
        if (step.Event is null)
        {
            _up.Add(step.Node);
        }
        else if (step.Event is NodeDied)
        {
            _up.Remove(step.Node);
            _replay.Died(step.Node, step.At);
        }
        else
        {
            _replay.Replay(step.Event, step.At);
        }
    }

    private void AdvanceTo(VirtualTime time)
    {
        while (_faults.TryPeek(out (VirtualTime At, NodeEvent Event) fault) && fault.At <= time)
        {
            Sample(fault.At);
            _replay.Raise(_faults.Dequeue().Event, fault.At);
        }
        Sample(time);
    }

    private void Sample(VirtualTime until)
    {
        for (; _nextSlice <= until && _nextSlice <= _window.End; _nextSlice += SteadinessRecorder.Slice)
            Recorder.Transactions.Steadiness.OnSlice(Recorder.Transactions.InFlight, Recorder.Transactions.Final);
        for (; _nextSecond <= until; _nextSecond += Second)
        {
            Recorder.Transactions.Seconds.InFlight(_nextSecond, Recorder.Transactions.InFlight);
            Resources.Add(_nextSecond);
            if (_nextSecond > _window.Start && _nextSecond <= _window.End)
                Probe();
            _commits.Add(Recorder.Commits.Committed);
        }
    }

    private void Probe()
    {
        foreach (Container container in _experiment.Deployment.Containers)
        {
            foreach (NodeId node in container.Nodes.Where(Recorder.Members.Counts))
            {
                _probes++;
                bool follows = container.Follow != StreamContent.None || container.Role != NodeRole.Slim;
                bool caughtUp = !follows || Recorder.Commits.AppliedBy(node).Index >= _commits.Due;
                if (_up.Contains(node) && caughtUp && Recorder.Leadership.CanCommit)
                    _passes++;
            }
        }
    }

    private void OnUsed(NodeId node, VirtualTime at, UsageSample sample)
    {
        UsageOf(node).Add(at, sample);
        if (_replayedAt > _start || _start - _replayedAt > IdleSpan)
            return;
        (VirtualTime _replayedAt, long CpuNanoseconds) now = (_replayedAt, sample.CpuNanoseconds);
        bool isKnown = _idle.TryGetValue(node, out ((VirtualTime At, long Cpu) First, (VirtualTime, long) Last) seen);
        _idle[node] = (isKnown ? seen.First : now, now);
    }

    private UsageLog UsageOf(NodeId node)
    {
        if (!Usage.TryGetValue(node, out UsageLog? usage))
            Usage.Add(node, usage = new UsageLog());
        return usage;
    }
}
