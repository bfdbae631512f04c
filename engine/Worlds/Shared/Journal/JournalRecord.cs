using System.Buffers.Binary;
using Aurigraph.Node.Events;
using Aurigraph.Units;

namespace Aurigraph.Worlds.Journal;

/// <summary>A record of a journal.</summary>
/// <param name="Bytes">The whole record.</param>
public readonly record struct JournalRecord(ReadOnlyMemory<byte> Bytes)
{
    /// <summary>Length of the header in bytes: the number of the event, the time and the node.</summary>
    public const int HeaderSize = 13;

    /// <summary>When the event happened, by the clock of the journal.</summary>
    public VirtualTime At => new(BinaryPrimitives.ReadInt64LittleEndian(Bytes.Span[1..]));

    /// <summary>The node.</summary>
    public NodeId Node => NodeId.TryFromKey(BinaryPrimitives.ReadInt32LittleEndian(Bytes.Span[9..]), out NodeId id) ? id : NodeId.None;

    /// <summary>Whether the record contains an event of this type. Cheap: reads no fields.</summary>
    public bool Is<T>()
        where T : NodeEvent, IStoredEvent<T> => Bytes.Span[0] == T.Number;

    /// <summary>Reads the event.</summary>
    /// <param name="start">Start of the run by the clock of the journal; times in the event count from there.</param>
    /// <param name="drift">How much that clock gains on the clock of the run per unit of time.</param>
    /// <exception cref="FormatException">The record is damaged.</exception>
    public NodeEvent Event(VirtualTime start, double drift = 0)
    {
        var fields = new EventReader(Bytes.Span[HeaderSize..], At, start, drift);
        return EventRegistry.ReadEvent(Bytes.Span[0], Node, ref fields);
    }
}
