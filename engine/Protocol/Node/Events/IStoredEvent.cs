using Aurigraph.Units;

namespace Aurigraph.Node.Events;

/// <summary>An event that journals of live nodes keep.</summary>
/// <typeparam name="TSelf">The event.</typeparam>
public interface IStoredEvent<TSelf>
    where TSelf : NodeEvent, IStoredEvent<TSelf>
{
    /// <summary>Identifies the event in journals, from 1. A number, once used, never means another event.</summary>
    static abstract byte Number { get; }

    /// <summary>Reads what <see cref="Write"/> wrote.</summary>
    /// <exception cref="FormatException">The fields are damaged.</exception>
    static abstract TSelf Read(NodeId node, ref EventReader fields);

    /// <summary>Writes all fields except the node.</summary>
    void Write(EventWriter fields);
}
