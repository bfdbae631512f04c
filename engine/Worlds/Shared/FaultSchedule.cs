using Aurigraph.Experiment.Faults;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>Decides when the faults of a scenario fire, in both worlds. A fault whose targets need a leader waits for one. Times count from
/// the start of the run.</summary>
/// <typeparam name="TStep">What a world runs to inject a fault.</typeparam>
/// <param name="targets">Knows whether a fault must wait.</param>
/// <param name="post">Calls a function at a time, and runs the step that it returns.</param>
public sealed class FaultSchedule<TStep>(FaultTargets targets, Action<Duration, Func<TStep>> post)
    where TStep : class
{
    private readonly List<(Fault Fault, IReadOnlyList<string> Names, TStep Step)> _awaitingLeader = [];

    /// <summary>Whether a fault waits for a leader.</summary>
    public bool IsAwaitingLeader => _awaitingLeader.Count > 0;

    /// <summary>Plans all firings of a fault. Each plans the next, counted from when it was due, so lateness does not add up.</summary>
    public void Plan(Fault fault, TStep step) => PlanAt(fault.At, fault, step);

    /// <summary>Returns a step if it can run now. If the named targets need a leader first, keeps it and returns null.</summary>
    public TStep? Admit(Fault fault, IReadOnlyList<string> names, TStep step)
    {
        if (targets.IsReady(fault, names))
            return step;
        _awaitingLeader.Add((fault, names, step));
        return null;
    }

    /// <summary>Returns the step that has waited longest of those that can run now. Run it before taking the next, because it may end the
    /// leadership. A repeated fault that is still waiting at its end does not fire.</summary>
    public TStep? TakeAwaiting(Duration now)
    {
        _awaitingLeader.RemoveAll(waiting => waiting.Fault.IsOverAt(now));
        int first = _awaitingLeader.FindIndex(waiting => targets.IsReady(waiting.Fault, waiting.Names));
        if (first < 0)
            return null;
        TStep step = _awaitingLeader[first].Step;
        _awaitingLeader.RemoveAt(first);
        return step;
    }

    private void PlanAt(Duration due, Fault fault, TStep step) => post(due, () =>
    {
        if (fault.Every is { } every && !fault.IsOverAt(due + every))
            PlanAt(due + every, fault, step);
        return step;
    });
}
