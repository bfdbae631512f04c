using System.Text.Json;
using System.Text.Json.Nodes;
using Aurigraph.Live.Endpoints.Replies;
using Aurigraph.Live.Nodes;

namespace Aurigraph.Live.Endpoints.Network;

/// <summary>Consensus state of a node, as it reports it.</summary>
/// <param name="Node">Name of the node.</param>
/// <param name="State">Its role in consensus.</param>
/// <param name="Term">Its current term.</param>
/// <param name="CommitIndex">Last log index it knows to be committed.</param>
/// <param name="AppliedIndex">Last log index it applied.</param>
/// <param name="Leader">The leader it knows; null if it knows none.</param>
/// <param name="Throughput">Transactions applied per second over the last seconds; null just after the start.</param>
internal sealed record ConsensusStatus(
    string Node, string State, long Term, long CommitIndex, long AppliedIndex, string? Leader, double? Throughput)
{
    /// <summary>Reads the state of this node.</summary>
    public static ConsensusStatus Of(EndpointContext context)
    {
        NodeReading reading = context.View.Read();
        return new ConsensusStatus(context.View.Id.ToString(), reading.State, reading.Term, reading.CommitIndex, reading.AppliedIndex,
            reading.Leader.IsNone ? null : reading.Leader.ToString(), context.RateAt(reading)?.AppliedPerSecond);
    }

    /// <summary>Parses the state that another node sent.</summary>
    /// <returns>The state; null if the text is not valid.</returns>
    public static ConsensusStatus? Read(ReadOnlyMemory<byte> json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            JsonElement body = document.RootElement;
            return new ConsensusStatus(
                body.GetProperty("nodeId").GetString() ?? "",
                body.GetProperty("state").GetString() ?? "",
                body.GetProperty("currentTerm").GetInt64(),
                body.GetProperty("commitIndex").GetInt64(),
                body.GetProperty("lastApplied").GetInt64(),
                body.GetProperty("leaderId").GetString(),
                body.TryGetProperty("throughput", out JsonElement throughput) ? throughput.GetDouble() : null);
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException or FormatException)
        {
            return null;
        }
    }

    /// <summary>Converts the state to JSON.</summary>
    public JsonObject ToJson(int clusterSize) => new JsonObject
    {
        ["nodeId"] = Node,
        ["state"] = State,
        ["currentTerm"] = Term,
        ["commitIndex"] = CommitIndex,
        ["lastApplied"] = AppliedIndex,
        ["leaderId"] = Leader,
        ["leader"] = Leader,
        ["clusterSize"] = clusterSize,
    }.WithMeasured("throughput", Throughput);
}
