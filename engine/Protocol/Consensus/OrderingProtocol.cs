using Aurigraph.Consensus.Durability;
using Aurigraph.Consensus.Log;
using Aurigraph.Consensus.Messages;
using Aurigraph.Units;

namespace Aurigraph.Consensus;

/// <summary>A consensus protocol: how its cores start, and the form of its messages and records. <see cref="OrderingProtocols"/> lists
/// all.</summary>
public abstract class OrderingProtocol
{
    /// <summary>The name, as in the key <c>consensus.protocol</c> of a scenario.</summary>
    public abstract string Name { get; }

    /// <summary>What the protocol is, in one or two sentences, for the reference of scenario keys.</summary>
    public abstract string Description { get; }

    /// <summary>The keys of <c>consensus</c> in a scenario that have no meaning for this protocol.</summary>
    public virtual IReadOnlyList<string> UnknownKeys => [];

    /// <summary>The kinds of faults in a scenario that this protocol does not support, by their keys.</summary>
    public virtual IReadOnlyList<string> UnknownFaults => [];

    /// <summary>Whether members elect a leader, which depends on election time-outs.</summary>
    public virtual bool HoldsElections => true;

    /// <summary>Whether what was acknowledged survives the loss of any minority of validators. Otherwise the protocol serves only as a
    /// yardstick, and a cluster of real nodes does not accept it.</summary>
    public virtual bool ToleratesFailures => true;

    /// <summary>The numbers of its message types on the wire, from 32 to 63. Never reuse a number for another type.</summary>
    public abstract (byte First, byte Last) MessageNumbers { get; }

    /// <summary>The number of its <see cref="ProtocolState"/> on disk, above 0. Never reuse a number for another format.</summary>
    public abstract byte StateNumber { get; }

    /// <summary>Those of the first members that vote; the others are learners.</summary>
    /// <param name="members">The first members, in order.</param>
    public virtual IEnumerable<NodeId> Voters(IEnumerable<NodeId> members) => members;

    /// <summary>Starts a member from the content of its disk.</summary>
    /// <exception cref="ArgumentException">An option is out of range; the message names it.</exception>
    /// <exception cref="InvariantException">The restored state contradicts itself, or belongs to another protocol.</exception>
    public abstract IOrderingCore Start(CoreOptions options, RestoredState restored);

    /// <summary>Returns the fields of a message, or null if the message belongs to another protocol.</summary>
    public abstract MessageFields? FieldsOf(ProtocolMessage message);

    /// <summary>Whether a type of message carries entries after its fields.</summary>
    public abstract bool HasEntries(byte number);

    /// <summary>Creates a message from its fields. Returns null if no member sends such fields.</summary>
    public abstract ProtocolMessage? Read(in MessageFields fields, EntrySlice entries);

    /// <summary>Reads the record that <see cref="ProtocolState.Write"/> wrote.</summary>
    /// <param name="bytes">Begins with the record; may be longer.</param>
    /// <exception cref="FormatException">The bytes are not such a record.</exception>
    public abstract ProtocolState ReadState(ReadOnlySpan<byte> bytes);
}
