using Aurigraph.Capacity.SteadyStates;
using Aurigraph.Experiment;
using Aurigraph.Measurement;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>The memory of a container after some seconds of a steady load. What is in flight stays as the run measured it. Logs grow, and
/// caches, write buffers and garbage fill as in <see cref="ProcessFootprint"/>.</summary>
internal sealed class MemoryGrowth
{
    /// <summary>Bytes that a validator counts for an entry of its log: header and reference.</summary>
    internal const int EntryBytes = 84;

    private readonly ExperimentDefinition _experiment;
    private readonly SteadyPace _pace;
    private readonly StoredGrowth _stored;
    private readonly ProcessFootprint? _fresh;
    private readonly double _inFlight;
    private readonly double _mempool;
    private readonly double _bodies;

    /// <summary>Takes what a container had in flight from a run.</summary>
    /// <param name="experiment">The experiment.</param>
    /// <param name="container">One of its containers.</param>
    /// <param name="rows">What that container held in the window of the run.</param>
    /// <param name="pace">The pace of the load.</param>
    /// <param name="stored">The growth of logs.</param>
    /// <param name="fresh">A process of the container that has just started; null if the scenario states a budget.</param>
    public MemoryGrowth(ExperimentDefinition experiment, Container container, IReadOnlyList<MemoryByAccount> rows, SteadyPace pace,
        StoredGrowth stored, ProcessFootprint? fresh)
    {
        (_experiment, Container, _pace, _stored, _fresh) = (experiment, container, pace, stored, fresh);
        _inFlight = rows.Select(m => m.Mempool + m.Bodies + m.Network).DefaultIfEmpty(0).Max();
        _mempool = rows.Select(m => m.Mempool).DefaultIfEmpty(0).Max();
        _bodies = rows.Select(m => m.Bodies).DefaultIfEmpty(0).Max();
    }

    /// <summary>The container.</summary>
    public Container Container { get; }

    /// <summary>Bytes that count against the container's limit: its fixed memory, and what its nodes have taken.</summary>
    public double Claimed(double seconds) => Container.FixedMemory.Bytes + Taken(seconds);

    /// <summary>Bytes that the container holds and cannot free.</summary>
    public double Needed(double seconds) => Resident(seconds).Needed;

    /// <summary>Bytes that it holds at most. Garbage fills only what the limit leaves.</summary>
    public double Peak(double seconds)
    {
        (double needed, double slack) = Resident(seconds);
        return Math.Max(needed, Math.Min(Container.Memory.Bytes, needed + slack));
    }

    /// <summary>By how much its peak grows between two times under load, by account. What is in flight does not grow.</summary>
    public MemoryByAccount Added(double fromSeconds, double untilSeconds)
    {
        double log = (Entries(untilSeconds) - Entries(fromSeconds)) * EntryBytes;
        (double state, double buffer) = (0, 0);
        if (_fresh is not null)
        {
            (FootprintParts before, FootprintParts after) = (Parts(_fresh, fromSeconds), Parts(_fresh, untilSeconds));
            state = Container.Processes * (after.StateBytes - before.StateBytes);
            buffer = Container.Processes * (after.BufferBytes - before.BufferBytes);
        }
        double runtime = Peak(untilSeconds) - Peak(fromSeconds) - log - state - buffer;
        return new MemoryByAccount(0, 0, (long)log, (long)state, (long)buffer, 0, (long)runtime);
    }

    private double Entries(double seconds) =>
        Container.Role == NodeRole.Validator ? _stored.LogEntries(seconds) * Container.Nodes.Count : 0;

    private double Taken(double seconds) => _inFlight + (Entries(seconds) * EntryBytes);

    private (double Needed, double Slack) Resident(double seconds)
    {
        if (_fresh is null)
            return (Claimed(seconds), 0);
        (int processes, NodeCosts costs, double taken) = (Container.Processes, _experiment.Costs.Node, Taken(seconds));
        FootprintParts parts = Parts(_fresh, seconds);
        double heap = Math.Min(parts.HeapBytes(costs), Math.Max(0, _fresh.Budget.HeapForLoad.Bytes - (taken / processes)));
        return (taken + (processes * (parts.IdleBytes(costs) + parts.StateBytes + parts.BufferBytes)),
            processes * (heap + parts.CopyBytes));
    }

    private FootprintParts Parts(ProcessFootprint fresh, double seconds)
    {
        int processes = Container.Processes;
        var load = new ProcessLoad(seconds, Container.Nodes.Count / processes, _pace.Tps * seconds, _pace.EntriesPerSecond * seconds)
        {
            LogEntries = Entries(seconds) / processes,
            MempoolBytes = _mempool / processes,
            BodyBytes = _bodies / processes,
        };
        return fresh.Copy().Advance(load);
    }
}
