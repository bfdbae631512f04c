using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Rollout.Replacing;

/// <summary>Reads single values from the files of a rollout, whichever release wrote them.</summary>
internal static class WrittenYaml
{
    /// <summary>The root of a file; null if it has no text.</summary>
    /// <exception cref="InvalidDataException">The text is not YAML.</exception>
    public static YamlNode? Parse(string path, string? text)
    {
        try
        {
            YamlStream yaml = [];
            yaml.Load(new StringReader(text ?? ""));
            return yaml.Documents.FirstOrDefault()?.RootNode;
        }
        catch (Exception problem) when (problem is YamlException or InvalidOperationException or ArgumentException)
        {
            throw Damaged(path, problem);
        }
    }

    /// <summary>What lies below a node at a path of keys; null if nothing does.</summary>
    public static YamlNode? At(YamlNode? node, params string[] keys) => keys.Aggregate(node,
        (parent, key) => parent is YamlMappingNode mapping && mapping.Children.TryGetValue(key, out YamlNode? child) ? child : null);

    /// <summary>The same for a single value.</summary>
    public static string? TextAt(YamlNode? node, params string[] keys) => (At(node, keys) as YamlScalarNode)?.Value;

    /// <summary>The error for a file.</summary>
    public static InvalidDataException Damaged(string path, Exception? cause = null) => new($"{path} is missing or damaged.", cause);
}
