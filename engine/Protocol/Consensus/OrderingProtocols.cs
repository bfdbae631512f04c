using Aurigraph.Consensus.Messages;
using Aurigraph.Consensus.Raft;
using Aurigraph.Consensus.Sequencer;

namespace Aurigraph.Consensus;

/// <summary>The table of consensus protocols. The page docs/internals/extending.md lists the steps for a new one.</summary>
public static class OrderingProtocols
{
    private static readonly OrderingProtocol[] Known = [HyperRaftProtocol.Instance, SequencerProtocol.Instance];

    /// <summary>All protocols. The first is the default.</summary>
    public static IReadOnlyList<OrderingProtocol> All => Known;

    /// <summary>The protocol of scenarios that name none.</summary>
    public static OrderingProtocol Default => Known[0];

    /// <summary>Returns the fields of a message of any protocol.</summary>
    /// <exception cref="ArgumentException">No protocol knows the message.</exception>
    public static MessageFields FieldsOf(ProtocolMessage message)
    {
        foreach (OrderingProtocol protocol in Known)
        {
            if (protocol.FieldsOf(message) is { } fields)
                return fields;
        }

        throw new ArgumentException($"A {message.GetType().Name} has no wire format; add its type to its protocol.", nameof(message));
    }

    /// <summary>Returns the protocol with a number of a message type; null if there is none.</summary>
    public static OrderingProtocol? OfMessage(byte number)
    {
        foreach (OrderingProtocol protocol in Known)
        {
            if (number >= protocol.MessageNumbers.First && number <= protocol.MessageNumbers.Last)
                return protocol;
        }

        return null;
    }

    /// <summary>Returns the protocol with a number of a record on disk; null if there is none.</summary>
    public static OrderingProtocol? OfState(byte number) => Array.Find(Known, p => p.StateNumber == number);
}
