using Aurigraph.Measurement;
using Aurigraph.Node.Ports;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Recording;

/// <summary>Counts, for each node that clients submit to, what became of the transactions since the last reading.</summary>
public sealed class EntryRecorder
{
    private readonly NodeMap<Entry> _entries = new();

    /// <summary>A node rejected transactions.</summary>
    public void OnRejected(NodeId node, RejectionReason reason, long transactions)
    {
        Entry entry = Of(node);
        entry.Rejections += reason switch
        {
            RejectionReason.Overloaded => new RejectionCounts(transactions, 0, 0, 0),
            RejectionReason.Memory => new RejectionCounts(0, transactions, 0, 0),
            RejectionReason.Unreachable => new RejectionCounts(0, 0, transactions, 0),
            _ => new RejectionCounts(0, 0, 0, transactions),
        };
    }

    /// <summary>Transactions that a node admitted became final.</summary>
    /// <param name="node">The node.</param>
    /// <param name="transactions">Their number.</param>
    /// <param name="phases">Their mean time in each of the five phases.</param>
    public void OnFinal(NodeId node, long transactions, ReadOnlySpan<Duration> phases)
    {
        Entry entry = Of(node);
        entry.Final += transactions;
        for (int i = 0; i < phases.Length; i++)
            entry.PhaseMs[i] += phases[i].Milliseconds * transactions;
    }

    /// <summary>Returns the counts of some nodes since the last reading, and begins to count anew.</summary>
    public (long Final, PhaseMeans? Phases, RejectionCounts Rejections) Take(IReadOnlyList<NodeId> nodes)
    {
        ArgumentNullException.ThrowIfNull(nodes);
        long final = 0;
        RejectionCounts rejections = default;
        Span<double> phases = stackalloc double[Entry.Phases];
        foreach (NodeId node in nodes)
        {
            if (_entries[node] is not { } entry)
                continue;
            _entries.At(node) = null;
            final += entry.Final;
            rejections += entry.Rejections;
            for (int i = 0; i < phases.Length; i++)
                phases[i] += entry.PhaseMs[i];
        }
        PhaseMeans? means = final == 0 ? null
            : new PhaseMeans(phases[0] / final, phases[1] / final, phases[2] / final, phases[3] / final, phases[4] / final);
        return (final, means, rejections);
    }

    private Entry Of(NodeId node) => _entries.At(node) ??= new Entry();

    private sealed class Entry
    {
        public const int Phases = 5;

        public long Final { get; set; }

        public double[] PhaseMs { get; } = new double[Phases];

        public RejectionCounts Rejections { get; set; }
    }
}
