using Aurigraph.Applications;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Node.Calls;

/// <summary>Names the call of the user's application that is stuck, or has stopped the node. It only reports: a time limit would give a
/// call different outcomes on fast and slow nodes. Thread-safe.</summary>
public sealed class CallWatch : IChore
{
    /// <summary>A call is stuck if it is still running after this many further looks. Counting looks instead of seconds blames no call
    /// for a pause of the whole process.</summary>
    private const int LooksMax = 3;

    /// <summary>A call may allocate a few copies of all the records that a batch can name, and still be an ordinary one.</summary>
    private const long OrdinaryBytesMax = 2 * RecordLimits.BatchBytesMax;

    private readonly ScheduledApplication _application;
    private readonly IOperatorLog _log;
    private readonly ICallMarks? _marks;
    private readonly Duration _interval;
    private readonly RunningCall[] _interrupted;
    private readonly Slot[] _slots;
    private volatile string? _stuck;
    private volatile string? _failure;

    /// <summary>Begins to watch, and logs the calls that were running when the node last ended.</summary>
    internal CallWatch(ScheduledApplication application, int lanes, double slowdown, IOperatorLog log, ICallMarks? marks)
    {
        (_application, _log, _marks, _interval) = (application, log, marks, Duration.FromSeconds(slowdown));
        _slots = [.. Enumerable.Range(0, lanes).Select(_ => new Slot())];
        _interrupted = [.. marks?.Interrupted.Where(call => !application.Skips(call.Place)) ?? []];
        foreach (RunningCall call in _interrupted)
            log.Warn(InterruptionOf(call));
    }

    /// <summary>Never raised: the watch only looks at regular intervals.</summary>
    event Action? IChore.Due
    {
        add => _ = value;
        remove => _ = value;
    }

    /// <summary>The call that keeps the node from going on, with a remedy; null if there is none.</summary>
    internal string? Obstacle => _failure ?? _stuck;

    /// <summary>The calls that have failed without stopping the node.</summary>
    internal FailedCalls Failures { get; } = new();

    /// <inheritdoc/>
    public Duration Advance()
    {
        if (Failures.TakeLine(Describe) is { } failed)
            _log.Warn(failed);
        string? stuck = null;
        foreach (Slot slot in _slots)
        {
            RunningCall call = slot.Call;
            (slot.Seen, slot.Looks) = (call, call != default && call == slot.Seen ? slot.Looks + 1 : 0);
            if (slot.Looks < LooksMax)
                continue;
            string report = call.HasStoppedNode ? InterruptionOf(call)
                : $"{Describe(call)} has been running for more than {_interval * LooksMax}. If it never returns, {RemedyFor(call)}";
            if (slot.Looks == LooksMax)
                _log.Warn(report);
            stuck ??= report;
        }
        if (stuck is null && _stuck is not null)
            _log.Inform("the slow call has returned, and execution goes on");
        _stuck = stuck;
        return _interval;
    }

    /// <summary>Takes the failure that stops the node. Returns sentences on the calls that may have caused it; null if none can have. Only
    /// a call that has failed itself can be the cause. One that is still running is named at the next start, if it never returns.</summary>
    /// <param name="failure">Why the node stops.</param>
    /// <param name="isHeapFull">Whether the heap is nearly full although the failed calls have ended. A call that has allocated little
    /// has then only found the memory gone.</param>
    public string? Explain(Exception failure, bool isHeapFull = false)
    {
        if (!MachineFailures.Include(failure))
            return null;
        List<string> reports = [];
        foreach ((int lane, Slot slot) in _slots.Index().Where(one => one.Item.AllocatedUntilFailure is not null))
        {
            RunningCall call = slot.Call;
            if (isHeapFull && slot.AllocatedUntilFailure <= OrdinaryBytesMax)
            {
                End(lane);
                continue;
            }
            _marks?.Mark(lane, call with { HasStoppedNode = true });
            reports.Add($"The node was executing {Describe(call)}. If that call stops every validator, {RemedyFor(call)}.");
        }
        return _failure = reports.Count == 0 ? null : string.Join(' ', reports);
    }

    /// <summary>Describes a call that was running when the node last ended, unless the node has got past it.</summary>
    internal string? InterruptionAfter(LogIndex applied) =>
        _interrupted.Where(call => call.Place.Entry > applied.Value).Select(InterruptionOf).FirstOrDefault();

    /// <summary>Whether a call of an entry was running when the node last ended.</summary>
    internal bool WasInterruptedIn(LogIndex entry) => Array.Exists(_interrupted, call => call.Place.Entry == entry.Value);

    /// <summary>A lane hands a call to the application.</summary>
    internal void Begin(int lane, RunningCall call)
    {
        foreach (RunningCall earlier in _interrupted)
        {
            if (earlier.Place == call.Place)
                call = call with { HasStoppedNode = true };
        }
        _slots[lane].AllocatedBefore = GC.GetAllocatedBytesForCurrentThread();
        Mark(lane, call);
    }

    /// <summary>The call of a lane has thrown what stops the node. It stays marked. Only for the thread of that lane.</summary>
    internal void Fail(int lane) =>
        _slots[lane].AllocatedUntilFailure = GC.GetAllocatedBytesForCurrentThread() - _slots[lane].AllocatedBefore;

    /// <summary>The application has returned to a lane.</summary>
    internal void End(int lane) => Mark(lane, default);

    private static string RemedyFor(RunningCall call) =>
        $"add `{call.Place}` to `execution.skippedCalls`, as \"Get past a call\" in the manual describes";

    private void Mark(int lane, RunningCall call)
    {
        _slots[lane].Call = call;
        _marks?.Mark(lane, call);
    }

    private string InterruptionOf(RunningCall call) =>
        $"the node's last run ended while it was executing {Describe(call)}. If no node gets past that call, {RemedyFor(call)}";

    private string Describe(RunningCall call)
    {
        IApplication code = _application.At(call.Place.Entry);
        return $"the call `{code.Kinds.ElementAtOrDefault(call.Kind)}` of {code.Name} version {code.Version} in entry {call.Place.Entry}";
    }

    private sealed class Slot
    {
        /// <summary>Written by the lane and read without a lock. A torn value is not seen twice, so it is never reported as
        /// stuck.</summary>
        public RunningCall Call { get; set; }

        /// <summary>The bytes that the thread of the lane had allocated when the call began.</summary>
        public long AllocatedBefore { get; set; }

        /// <summary>The bytes that the call has allocated, if it has failed; null otherwise.</summary>
        public long? AllocatedUntilFailure { get; set; }

        /// <summary>The call at the last look.</summary>
        public RunningCall Seen { get; set; }

        /// <summary>How many looks in a row have found that call again.</summary>
        public int Looks { get; set; }
    }
}
