using System.Text.Json.Nodes;
using Aurigraph.Scenarios;

namespace Aurigraph.CommandLine.Tests.Releases;

/// <summary>Lists the keys of scenarios, and the words that each accepts. They come from the JSON Schema, which also has the former names
/// of renamed keys.</summary>
internal static class SchemaKeys
{
    public static IEnumerable<string> All()
    {
        JsonNode schema = JsonNode.Parse(ScenarioSchema.Generate())!;
        // Hundreds of keys accept the form of an uncertain value, so such a form is listed once, under its own name.
        IEnumerable<string> shared = schema["$defs"]!.AsObject().SelectMany(form => Below($"({form.Key})", form.Value!));
        return Below("", schema).Concat(shared).Select(entry => $"scenario key: {entry.TrimStart('.')}");
    }

    private static IEnumerable<string> Below(string path, JsonNode schema) => schema.AsObject().SelectMany(keyword => keyword.Key switch
    {
        "properties" => keyword.Value!.AsObject().SelectMany(key => Below($"{path}.{key.Key}", key.Value!).Prepend($"{path}.{key.Key}")),
        "items" => Below($"{path}[]", keyword.Value!),
        "anyOf" => keyword.Value!.AsArray().SelectMany(form => Below(path, form!)),
        "enum" => keyword.Value!.AsArray().Select(word => $"{path} = {word}"),
        "const" => [$"{path} = {keyword.Value}"],
        _ => [],
    });
}
