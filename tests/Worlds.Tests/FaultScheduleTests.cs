using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Tests;

public sealed class FaultScheduleTests
{
    private static readonly RestartFault Once = new(Seconds(1), "leader", null, null);
    private static readonly RestartFault Repeated = new(Seconds(1), "leader", Seconds(2), Seconds(7));

    private readonly Queue<(Duration Due, Func<string> TakeStep)> _posted = new();
    private readonly FaultSchedule<string> _schedule;
    private NodeId _leader = NodeId.None;

    public FaultScheduleTests() =>
        _schedule = new(new FaultTargets(new Deployment("inline", [], default), () => _leader, () => []),
            (due, takeStep) => _posted.Enqueue((due, takeStep)));

    [Fact]
    public void A_fault_repeats_up_to_its_end_but_not_at_it()
    {
        _schedule.Plan(Repeated, "step");
        List<(Duration, string)> fired = [];
        while (_posted.TryDequeue(out (Duration Due, Func<string> TakeStep) next))
            fired.Add((next.Due, next.TakeStep()));
        Assert.Equal([(Seconds(1), "step"), (Seconds(3), "step"), (Seconds(5), "step")], fired);
    }

    [Fact]
    public void Only_faults_on_the_leader_wait_for_one_and_each_needs_its_own()
    {
        Assert.Equal("named", _schedule.Admit(Once, ["validator-1"], "named"));
        Assert.Null(_schedule.Admit(Once, ["leader"], "first"));
        Assert.Null(_schedule.Admit(Once, ["leader"], "second"));

        _leader = NodeId.Validator(2);
        Assert.Equal("first", _schedule.TakeAwaiting(Seconds(2)));
        _leader = NodeId.None;
        Assert.Null(_schedule.TakeAwaiting(Seconds(2)));
        _leader = NodeId.Validator(3);
        Assert.Equal("second", _schedule.TakeAwaiting(Seconds(3)));
    }

    [Fact]
    public void A_repeated_fault_stops_waiting_at_its_end_even_without_a_leader()
    {
        _schedule.Admit(Repeated, ["leader"], "step");
        Assert.Null(_schedule.TakeAwaiting(Seconds(6)));
        Assert.True(_schedule.IsAwaitingLeader);
        Assert.Null(_schedule.TakeAwaiting(Seconds(7)));
        Assert.False(_schedule.IsAwaitingLeader);
    }

    private static Duration Seconds(double seconds) => Duration.FromSeconds(seconds);
}
