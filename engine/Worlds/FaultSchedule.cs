using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>Decides when the faults of a scenario fire and which nodes they hit, in both worlds. Targets are resolved when a fault fires. A
/// fault on "leader" waits if there is no leader at that time. Times count from the start of the run.</summary>
/// <typeparam name="TStep">What a world runs to inject a fault.</typeparam>
/// <param name="deployment">The nodes.</param>
/// <param name="leader">Returns the current leader, or none.</param>
/// <param name="post">Calls a function at a time, and runs the step that it returns.</param>
public sealed class FaultSchedule<TStep>(Deployment deployment, Func<NodeId> leader, Action<Duration, Func<TStep>> post)
    where TStep : class
{
    private const string Leader = "leader";

    private readonly Queue<(Fault Fault, TStep Step)> _awaitingLeader = new();

    /// <summary>Whether a fault waits for a leader.</summary>
    public bool IsAwaitingLeader => _awaitingLeader.Count > 0;

    /// <summary>Plans all firings of a fault. Each plans the next, counted from when it was due, so lateness does not add up.</summary>
    public void Plan(Fault fault, TStep step) => PlanAt(fault.At, fault, step);

    /// <summary>The nodes of a target now. Empty for "leader" if there is none.</summary>
    public IReadOnlyList<NodeId> Resolve(string target)
    {
        if (target == Leader)
            return leader() is { IsNone: false } node ? [node] : [];
        return deployment.NodesOf(target);
    }

    /// <summary>Returns a step if it can run now. If its target is "leader" and there is none, keeps it and returns null.</summary>
    public TStep? Admit(Fault fault, string target, TStep step)
    {
        if (target != Leader || !leader().IsNone)
            return step;
        _awaitingLeader.Enqueue((fault, step));
        return null;
    }

    /// <summary>Returns the step that has waited longest, if there is a leader now. Run it before taking the next, because it may end the
    /// leadership. A repeated fault that is still waiting at its end does not fire.</summary>
    public TStep? TakeAwaiting(Duration now)
    {
        while (_awaitingLeader.TryPeek(out (Fault Fault, TStep) first) && first.Fault.IsOverAt(now))
            _awaitingLeader.Dequeue();
        return IsAwaitingLeader && !leader().IsNone ? _awaitingLeader.Dequeue().Step : null;
    }

    private void PlanAt(Duration due, Fault fault, TStep step) => post(due, () =>
    {
        if (fault.Every is { } every && !fault.IsOverAt(due + every))
            PlanAt(due + every, fault, step);
        return step;
    });
}
