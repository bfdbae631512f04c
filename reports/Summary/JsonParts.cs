using System.Text.Json.Nodes;

namespace Aurigraph.Reports.Summary;

/// <summary>The parts that documents share.</summary>
internal static class JsonParts
{
    public static JsonArray List<T>(IEnumerable<T> items, Func<T, JsonNode?> of) => [.. items.Select(of)];

    /// <summary>Null if the number is missing or not finite, because JSON has no such numbers.</summary>
    public static JsonNode? Number(double? value) => value is { } number && double.IsFinite(number) ? JsonValue.Create(number) : null;
}
