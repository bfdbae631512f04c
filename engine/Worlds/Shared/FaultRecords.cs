using Aurigraph.Experiment.Faults;
using Aurigraph.Measurement;
using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds;

/// <summary>Records the faults that fired, and whether they found their target. A fault on nodes that are down has an effect only if one of
/// them starts before it ends.</summary>
public sealed class FaultRecords
{
    private readonly List<Record> _records = [];
    private readonly List<FaultSpan> _fired = [];
    private readonly List<Warning> _missed = [];

    /// <summary>Warnings about the faults that fired while their target was down, or found none.</summary>
    public IEnumerable<Warning> Warnings => _records.Where(r => !r.HasEffect).Select(r => new Warning(Fault.NoEffect,
        $"A fault has no effect, because its target is down: {r.Text} at {r.Start - VirtualTime.Zero}.")).Concat(_missed);

    /// <summary>Adds a firing that has an <see cref="FaultAim.Obstacle"/>.</summary>
    public void AddMissed(FaultAim aim, Duration now) => _missed.Add(
        new Warning(Fault.NoEffect, $"A fault has no effect, because {aim.Obstacle}: {aim.Shown.Describe(NodeId.None)} at {now}."));

    /// <summary>Adds a fault that begins now.</summary>
    /// <param name="fault">The fault.</param>
    /// <param name="now">The current time.</param>
    /// <param name="targets">Its nodes; empty if it has no particular target.</param>
    /// <param name="isUp">Whether a node runs now.</param>
    /// <returns>The event for the log of the run.</returns>
    public FaultBegan Add(Fault fault, VirtualTime now, IReadOnlyList<NodeId> targets, Func<NodeId, bool> isUp)
    {
        NodeId first = targets.Count > 0 ? targets[0] : NodeId.None;
        string text = fault.Describe(first);
        VirtualTime end = fault.Length is { } known ? now + known : VirtualTime.Never;
        _records.Add(new Record(fault.Kind, text, now, end, targets) { HasEffect = targets.Count == 0 || targets.Any(isUp) });
        _fired.Add(new FaultSpan(text, now.Milliseconds, end.Milliseconds));
        return new FaultBegan(first, fault.Kind, text, end);
    }

    /// <summary>Returns the faults that have fired since the last call.</summary>
    public IReadOnlyList<FaultSpan> TakeFired()
    {
        if (_fired.Count == 0)
            return [];
        FaultSpan[] fired = [.. _fired];
        _fired.Clear();
        return fired;
    }

    /// <summary>A node starts now.</summary>
    public void OnStart(NodeId node, VirtualTime now)
    {
        foreach (Record record in _records.Where(r => !r.HasEffect && now < r.End && r.Targets.Contains(node)))
            record.HasEffect = true;
    }

    /// <summary>The faults that had an effect. Those still in force end at the given time.</summary>
    public IEnumerable<FaultSpan> Spans(VirtualTime end) => _records.Where(r => r.HasEffect)
        .Select(r => new FaultSpan(r.Text, r.Start.Milliseconds, VirtualTime.Min(r.End, end).Milliseconds)
        {
            Kind = r.Kind,
            Nodes = r.Targets,
        });

    private sealed record Record(string Kind, string Text, VirtualTime Start, VirtualTime End, IReadOnlyList<NodeId> Targets)
    {
        public bool HasEffect { get; set; }
    }
}
