using System.Text.Json.Nodes;

namespace Aurigraph.Live.Endpoints.Replies;

/// <summary>Error reply for a request.</summary>
/// <param name="Status">HTTP status.</param>
/// <param name="Error">What is wrong.</param>
/// <param name="Expected">What was expected, or what to do.</param>
/// <param name="Field">Field of the request that is wrong; null for none.</param>
/// <param name="Reason">Reason as a single word, as in summary.json; null for none.</param>
internal sealed record Refusal(int Status, string Error, string Expected, string? Field = null, string? Reason = null)
{
    /// <summary>Converts the reply to JSON.</summary>
    public JsonObject ToJson() => new JsonObject { ["error"] = Error }
        .WithKnown("field", Field).WithKnown("reason", Reason).WithKnown("expected", Expected);
}
