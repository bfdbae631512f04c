using Aurigraph.Node.Events;
using Aurigraph.Node.Ports;
using Aurigraph.Units;
using Aurigraph.Worlds.Journal;

namespace Aurigraph.Simulation.Ledgers;

/// <summary>Checks that events come out of a journal as they went in. A live run is measured and judged by its journals alone.</summary>
/// <param name="clock">The time of the records.</param>
/// <param name="note">Takes a violation.</param>
internal sealed class JournalAudit(IClock clock, Action<string?> note) : INodeProbe, IJournalFile
{
    /// <summary>The name of the property.</summary>
    public const string Property = "encoding";

    private readonly Sampler _sampler = new();
    private byte[] _record = [];

    private JournalProbe Journal => field ??= new JournalProbe(clock, this);

    /// <inheritdoc/>
    public void On(NodeEvent nodeEvent)
    {
        if (!_sampler.Takes(nodeEvent) || RecordOf(nodeEvent) is not [_, ..] record)
            return;
        NodeEvent read = new JournalRecord(record).Event(VirtualTime.Zero);
        if (read.Node != nodeEvent.Node || read.Text != nodeEvent.Text || !RecordOf(read).AsSpan().SequenceEqual(record))
            note($"{Property}: \"{nodeEvent.Node} {nodeEvent.Text}\" comes out of a journal changed, as \"{read.Node} {read.Text}\"");
    }

    /// <inheritdoc/>
    public void Add(ReadOnlySpan<byte> record) => _record = record.ToArray();

    /// <summary>Empty for an event that journals do not keep.</summary>
    private byte[] RecordOf(NodeEvent nodeEvent)
    {
        _record = [];
        Journal.On(nodeEvent);
        return _record;
    }
}
