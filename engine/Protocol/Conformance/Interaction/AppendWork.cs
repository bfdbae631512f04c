using Aurigraph.Consensus.Durability;

namespace Aurigraph.Conformance.Interaction;

/// <summary>A request to a node's disk, and the messages to send once it is done.</summary>
/// <param name="Head">The request as text, without its responses.</param>
/// <param name="Writes">The writes. Empty if the responses only wait for earlier writes.</param>
/// <param name="Responses">Messages to send to other nodes afterwards.</param>
/// <param name="LocalResponses">Messages from the node to itself afterwards, as text.</param>
internal sealed record AppendWork(
    string Head, IReadOnlyList<DurableWrite> Writes, IReadOnlyList<PeerParcel> Responses, IReadOnlyList<string> LocalResponses)
{
    /// <summary>The responses as text.</summary>
    public IReadOnlyList<string> ResponseText => [.. Responses.SelectMany(r => r.Text), .. LocalResponses];
}
