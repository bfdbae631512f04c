using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Testbed.Hosts;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Testbed.Replay;

/// <summary>Merges the steps of several hosts by the clock of the run.
/// <para>Two steps on different hosts may have happened in either order if the bounds of their clocks overlap. So a step whose cause has
/// not been seen waits for those that may have come before it. If none of them is its cause, it has none, whatever the clocks' errors
/// are. The steps of one host keep their order, and time never goes back.</para></summary>
/// <param name="hosts">The journals of each host.</param>
/// <param name="start">Start of the run, by its own clock.</param>
/// <param name="lacksCause">Whether an event needs one that is not among the steps returned so far.</param>
internal sealed class JournalMerge(IReadOnlyList<HostJournals> hosts, VirtualTime start, Func<NodeEvent, bool> lacksCause)
{
    // The clock of the leader that committed last.
    private HostClock _leader = HostClock.Same;

    /// <summary>Returns the steps up to an instant of the run's clock. Take each one before asking for the next.</summary>
    public IEnumerable<RunStep> Until(VirtualTime end)
    {
        List<Head> heads = [.. hosts.Select(h => new Head(h.Clock, Steps(h).GetEnumerator())).Where(h => h.Rest.MoveNext())];
        VirtualTime now = VirtualTime.Zero;
        while (heads.MinBy(h => h.Step.At) is { } first && first.Step.At <= end)
        {
            bool Lacks(Head head) => hosts.Count > 1 && head.Step.Event is { } nodeEvent && lacksCause(nodeEvent);
            VirtualTime latest = first.Step.At + first.Clock.Bound;
            Head? next = Lacks(first) ? heads.Where(h => h.Step.At <= latest + h.Clock.Bound && !Lacks(h)).MinBy(h => h.Step.At) : first;
            bool isCauseUnknown = next is null && hosts.Any(h => h.HasValidators && IsLostBy(h, latest + h.Clock.Bound));
            next ??= first;
            now = VirtualTime.Min(end, VirtualTime.Max(now, next.Step.At));
            yield return next.Step with { At = now, Event = Stamped(next), IsCauseUnknown = isCauseUnknown };
            if (!next.Rest.MoveNext())
                heads.Remove(next);
        }
    }

    private static bool IsLostBy(HostJournals host, VirtualTime time) => host.LostAt is { } lost && host.Clock.ToRun(lost) <= time;

    private IEnumerable<(RunStep Step, JournalRecord Record)> Steps(HostJournals host)
    {
        var turns = new Queue<(NodeId Node, VirtualTime At, bool Died)>(host.Turns);
        (RunStep, JournalRecord) Turn((NodeId Node, VirtualTime At, bool Died) turn) =>
            (new RunStep(host.Clock.ToRun(turn.At), turn.Node, turn.Died ? new NodeDied(turn.Node) : null), default);

        VirtualTime ownStart = host.Clock.ToHost(start);
        foreach (JournalRecord record in host.Records())
        {
            while (turns.Count > 0 && turns.Peek().At < record.At)
                yield return Turn(turns.Dequeue());
            yield return (new RunStep(host.Clock.ToRun(record.At), record.Node, record.Event(ownStart, host.Clock.Drift)), record);
        }
        while (turns.Count > 0)
            yield return Turn(turns.Dequeue());
    }

    /// <summary>A notice of finality has times of the leader's clock. A node that learns it from the committed stream has one time of its
    /// own instead, and a leader that confirms a batch again has one of its own, too: then the clock counts that fits best.</summary>
    private NodeEvent? Stamped(Head head)
    {
        if (head.Step.Event is Committed { IsLeader: true })
            _leader = head.Clock;
        if (head.Step.Event is not BatchFinal final || (head.Clock == HostClock.Same && _leader == HostClock.Same))
            return head.Step.Event;
        FinalityStamp read = ((BatchFinal)head.Rest.Current.Record.Event(VirtualTime.Zero)).Stamp;
        long Miss(HostClock clock) => Math.Abs(clock.ToRun(read.Committed).Nanoseconds - head.Step.At.Nanoseconds);
        HostClock source = read.Held == read.Committed && Miss(head.Clock) <= Miss(_leader) ? head.Clock : _leader;
        VirtualTime FromStart(VirtualTime at) => new(Math.Max(0, source.ToRun(at).Nanoseconds - start.Nanoseconds));
        return final with { Stamp = new FinalityStamp(FromStart(read.Held), FromStart(read.Committed)) };
    }

    private sealed record Head(HostClock Clock, IEnumerator<(RunStep Step, JournalRecord Record)> Rest)
    {
        public RunStep Step => Rest.Current.Step;
    }
}
