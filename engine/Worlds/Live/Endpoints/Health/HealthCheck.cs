using System.Text.Json.Nodes;

namespace Aurigraph.Live.Endpoints.Health;

/// <summary>Result of one health check.</summary>
/// <param name="Name">Name of the check.</param>
/// <param name="IsUp">Whether the check passed.</param>
/// <param name="Data">The values that were checked.</param>
internal sealed record HealthCheck(string Name, bool IsUp, JsonObject Data);
