using Aurigraph.Simulation.Time;
using Aurigraph.Units;

namespace Aurigraph.Simulation.Cores;

/// <content>Equal parts that start together on free cores also end together, unless something interrupts them. So they run as a gang:
/// one slice with one event, which stands for several cores.</content>
public sealed partial class CorePool
{
    // Cores that gangs use beside those of their slices. They stay in the list of idle cores, because it does not matter which they are.
    private int _ganged;

    private int FreeCores => _idleCount - _ganged;

    /// <summary>Queues equal parts of a job, each for a thread of its own.</summary>
    /// <param name="node">Index of the charged node within the container, from 0.</param>
    /// <param name="cost">Time of each part on one core at full speed; not negative.</param>
    /// <param name="parts">The number of parts; at least 1.</param>
    /// <param name="completion">Fires whenever parts are done, with their number.</param>
    internal void SubmitParts(int node, Duration cost, int parts, IKernelEvent completion)
    {
        ProcessThreads process = _nodes[node].Process;
        int width = Math.Min(parts, Math.Min(FreeCores, _threads - process.Used));
        bool takesOneSlice = cost > Duration.Zero && cost.Nanoseconds <= _quantum && _nodes[node].Speed == 1;
        if (width > 1 && takesOneSlice && StartsAtOnce)
        {
            int index = _idle[--_idleCount];
            process.Used += width;
            _ganged += _cores[index].Others = width - 1;
            Start(index, Accept(CoreClass.Job, node, cost, completion, width));
            parts -= width;
        }
        for (; parts > 0; parts--)
            SubmitJob(node, cost, 1, completion, 1);
    }

    /// <summary>The slice of a gang has ended: frees its other cores and threads.</summary>
    private void EndGang(ref Core core, int node)
    {
        _nodes[node].Busy += core.Length * core.Others;
        _ganged -= core.Others;
        for (; core.Others > 0; core.Others--)
            LeaveThread(_nodes[node].Process);
    }

    /// <summary>Gives every part of every gang a slice of its own. Call it before slices are interrupted.</summary>
    private void Disband()
    {
        for (int index = 0; _ganged > 0; index++)
        {
            ref Core first = ref _cores[index];
            for (; first.Others > 0; first.Others--, _ganged--)
                SplitOff(first);
        }
    }

    private void SplitOff(Core first)
    {
        _table[first.Work].Argument = 1;
        Work gang = _table[first.Work];
        int slot = _table.Add(CoreClass.Job, gang.Node, gang.Remaining, gang.Completion, 1);
        _table[slot].State = WorkState.Running;
        int index = _idle[--_idleCount];
        _cores[index].Begin(slot, ref _table[slot], first.StartedAt, _quantum, speed: 1, overhead: 0);
        PostEnd(index);
    }
}
