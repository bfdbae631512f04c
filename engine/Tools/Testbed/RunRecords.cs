using System.Diagnostics;
using Aurigraph.Experiment;
using Aurigraph.Live.Memory;
using Aurigraph.Measurement;
using Aurigraph.Testbed.Audits;
using Aurigraph.Testbed.Faults;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Testbed.Processes;
using Aurigraph.Testbed.Replay;
using Aurigraph.Units;
using Aurigraph.Worlds.Clients.Operations;

namespace Aurigraph.Testbed;

/// <summary>Notes what a live run needs beside its journals. When the nodes have stopped, it replays the journals, audits the disks and
/// builds the outcome.</summary>
internal sealed class RunRecords
{
    private static readonly Duration LatenessMax = Duration.FromMilliseconds(50);

    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private readonly LiveRunOptions _options;
    private readonly ExperimentDefinition _experiment;
    private readonly ProcessGroup<IRunHost> _hosts;
    private readonly LiveFaults _faults;
    private readonly Dictionary<IRunHost, UsageLog> _drivers;

    // By the clock of the node's host, so that a death follows the last record of that life exactly.
    private readonly List<(NodeId Node, VirtualTime At, bool Died)> _turns = [];

    public RunRecords(LiveRunOptions options, ProcessGroup<IRunHost> hosts, LiveFaults faults)
    {
        (_options, _experiment, _hosts, _faults) = (options, options.Experiment, hosts, faults);
        _drivers = hosts.All.ToDictionary(h => h, _ => new UsageLog());
        faults.Died += node => _turns.Add((node, hosts.Of(node).State.Now, true));
        faults.Started += node => _turns.Add((node, hosts.Of(node).State.Now, false));
    }

    /// <summary>Warnings for the result.</summary>
    public List<Warning> Warnings { get; } = [];

    /// <summary>Notes the CPU time of the drivers.</summary>
    /// <param name="now">Time since the start of the run.</param>
    public void SampleDrivers(Duration now)
    {
        foreach ((IRunHost host, UsageLog usage) in _drivers)
            usage.Add(VirtualTime.Zero + now, host.State.DriverCpu.Nanoseconds);
    }

    /// <summary>Builds the outcome. It is partial if the run was stopped or has lost a host.</summary>
    /// <param name="start">Start of the run, by its own clock.</param>
    /// <param name="end">Its end.</param>
    /// <param name="isStopped">Whether the user stopped it.</param>
    public async Task<LiveOutcome> OutcomeAsync(VirtualTime start, VirtualTime end, bool isStopped)
    {
        double seconds = _watch.Elapsed.TotalSeconds;
        HostLimits?[] answers = await Task.WhenAll(_hosts.All.Select(h => h.LimitsAsync())).ConfigureAwait(false);
        HostLimits[] limits = [.. answers.OfType<HostLimits>()];
        var replay = new RunReplay(_experiment, start, _faults.Events, _options.Events);
        replay.Replay([.. _hosts.All.Select(JournalsOf)], end);
        AuditFindings findings =
            await new LogAudit(_experiment, _hosts, replay.Recorder, replay.Up).RunAsync(_faults.Damaged).ConfigureAwait(false);
        foreach (string violation in findings.AllViolations().Concat(_faults.Violations))
            replay.Recorder.Safety.Note(violation);
        OperationFigures? operations = JudgeOperations(replay);
        var hosts = new HostFindings(_hosts.All, start);
        var usage = new ProcessorUsage(replay.Usage,
            _drivers.Where(_ => _options.Command is not null).ToDictionary(d => d.Key.Machine.Id ?? "", d => d.Value), replay.IdleCores);
        RunResult result = new LiveResultBuilder(_experiment, _options.Identity, replay, _hosts, usage, new LiveRunFacts
        {
            Partial = isStopped || _hosts.All.Any(h => h.State.Loss is not null),
            WallSeconds = seconds,
            Restarts = _faults.Restarts,
            StartupMs = _faults.StartupMs,
            Faults = [.. _faults.Spans.Concat(hosts.Faults(end)).OrderBy(f => f.StartMs)],
            Audit = findings.ByBatch,
            CommittedUnacknowledged = findings.CommittedUnacknowledged,
            Lost = findings.Lost,
            ThrottledMs = limits.SelectMany(l => l.ThrottledMs).ToDictionary(),
            MemoryKills = limits.SelectMany(l => l.MemoryKills).ToDictionary(),
            Speed = limits.Select(l => MachineSpeed.Of(l.Speed, _experiment.Warmup, _experiment.LoadTime)).MinBy(speed => speed?.Relative),
            Emulation = limits.FirstOrDefault()?.Emulation,
            Warnings =
            [
                .. Unsent(), .. hosts.Warnings(replay.Unproven), .. limits.SelectMany(l => l.Warnings), .. _faults.Warnings, .. Warnings,
                .. BudgetCuts.Warnings(_experiment), .. findings.Warnings(), .. Lateness(), .. HistoryJudge.Warnings(operations),
            ],
        }).Build();
        return new LiveOutcome(result.With(operations) with { Cluster = hosts.Figures }, usage);
    }

    private OperationFigures? JudgeOperations(RunReplay replay)
    {
        if (_hosts.All is not [LocalHost { Driver.Operations: { } load }])
            return null;
        (OperationFigures figures, string? violation) = HistoryJudge.Judge(load, _experiment.SafetyChecks, _experiment.UndecidedFails);
        replay.Recorder.Safety.Note(violation);
        return figures;
    }

    private HostJournals JournalsOf(IRunHost host)
    {
        var folder = new RunFolder(_options.WorkFolder);
        HostState state = host.State;
        return new HostJournals([.. host.Nodes.Select(folder.JournalOf), folder.DriverJournalOf(host.Machine.Id)],
            [.. _turns.Where(t => _hosts.Of(t.Node) == host)], host.Clock)
        {
            LostAt = state.Loss is null ? null : state.Now,
            HasValidators = host.Nodes.Any(n => n.Role == NodeRole.Validator),
        };
    }

    /// <summary>It goes first, because all figures then describe a lower load than that of the scenario.</summary>
    private IEnumerable<Warning> Unsent()
    {
        long unsent = _hosts.All.Sum(h => h.State.Unsent);
        long due = unsent + _hosts.All.Sum(h => h.State.Submitted);
        if (unsent > 0)
            yield return new Warning("live.load-not-sent", FormattableString.Invariant(
                $"The load driver could not keep up, and did not send {unsent:N0} of {due:N0} transactions. No figure counts them."));
    }

    private IEnumerable<Warning> Lateness()
    {
        Duration lateness = _hosts.All.Max(h => h.State.Lateness);
        // In slow motion, the driver pauses that much longer between its submissions.
        if (lateness > LatenessMax * _experiment.Live.HardwareSlowdown)
            yield return new Warning("live.driver-late", FormattableString.Invariant(
                $"The load driver was up to {lateness.Milliseconds:0} ms late for lack of CPU time. Finality includes it."));
    }
}
