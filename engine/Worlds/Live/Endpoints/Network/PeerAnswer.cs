using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Units;

namespace Aurigraph.Live.Endpoints.Network;

/// <summary>Answer of a node to a request for its consensus state.</summary>
/// <param name="Node">The node that was asked.</param>
/// <param name="Status">Its state; null if it gave no valid answer.</param>
/// <param name="Silence">Why there is no state; null if there is one.</param>
/// <param name="At">When it answered or the request was given up.</param>
internal sealed record PeerAnswer(NodeId Node, ConsensusStatus? Status, string? Silence, DateTimeOffset At)
{
    /// <summary>Converts the answer to JSON.</summary>
    public JsonObject ToJson() => Status is null
        ? new JsonObject { ["nodeId"] = Node.ToString(), ["status"] = "NO_ANSWER", ["reason"] = Silence }
        : new JsonObject
        {
            ["nodeId"] = Node.ToString(),
            ["role"] = Status.State,
            ["status"] = "UP",
            ["currentTerm"] = Status.Term,
            ["commitIndex"] = Status.CommitIndex,
            ["lastApplied"] = Status.AppliedIndex,
            ["leaderId"] = Status.Leader,
            ["lastSeen"] = JsonReply.Text(At),
        }.WithMeasured("throughput", Status.Throughput);
}
