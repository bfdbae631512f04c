namespace Aurigraph.Simulation.Network;

/// <summary>The messages of one node since the start of the run, over all incarnations and including local traffic. Over all nodes, sent =
/// received + lost + in transit.</summary>
/// <param name="SentMessages">Messages accepted from the node.</param>
/// <param name="SentBytes">Bytes of these messages.</param>
/// <param name="ReceivedMessages">Messages delivered to the node.</param>
/// <param name="ReceivedBytes">Bytes of these messages.</param>
/// <param name="LostMessages">Messages that the node sent and that were lost: on a cut path, or because sender or receiver crashed.</param>
/// <param name="LostBytes">Bytes of these messages.</param>
/// <param name="RefusedMessages">Messages refused because the send buffer or the memory was full.</param>
public readonly record struct TrafficTotals(
    long SentMessages,
    long SentBytes,
    long ReceivedMessages,
    long ReceivedBytes,
    long LostMessages,
    long LostBytes,
    long RefusedMessages);
