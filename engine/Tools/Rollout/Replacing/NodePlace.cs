using Aurigraph.Rollout.Compose;
using YamlDotNet.RepresentationModel;
using static Aurigraph.Rollout.Replacing.WrittenYaml;

namespace Aurigraph.Rollout.Replacing;

/// <summary>Where a rollout runs a node. It is read from files that every release has written.</summary>
/// <param name="Node">ID of the node.</param>
/// <param name="Container">ID of its container.</param>
/// <param name="Port">Its first port.</param>
/// <param name="Host">ID of its host; null if the scenario names none.</param>
/// <param name="Address">Address of that host; null if hosts have none.</param>
/// <param name="DataPath">The data path of its container in a sentence; null if hosts have no addresses.</param>
internal sealed record NodePlace(string Node, string Container, string Port, string? Host, string? Address, string? DataPath)
{
    /// <summary>The places of all nodes of a rollout.</summary>
    /// <param name="read">Gives the text of a file of the rollout, or null if there is no such file.</param>
    /// <exception cref="InvalidDataException">A file is missing or damaged.</exception>
    public static List<NodePlace> AllOf(Func<string, string?> read)
    {
        Dictionary<string, YamlNode?> parsed = new(StringComparer.Ordinal);
        YamlNode? Parsed(string path) => parsed.TryGetValue(path, out YamlNode? known) ? known : parsed[path] = Parse(path, read(path));

        List<NodePlace> places = [];
        YamlSequenceNode? addresses = null;
        foreach (YamlNode node in At(Parsed(RolloutManifest.Path), "nodes") as YamlSequenceNode ?? throw Damaged(RolloutManifest.Path))
        {
            if ((TextAt(node, "id"), TextAt(node, "container"), TextAt(node, "port")) is not ({ } id, { } container, { } port))
                throw Damaged(RolloutManifest.Path);
            YamlNode service = At(Parsed(ComposeFile.Path), "services", container) ?? throw Damaged(ComposeFile.Path);
            string? host = TextAt(service, "labels", NodeContainers.HostLabel);
            // The scenario of every host has the addresses of all nodes.
            addresses ??= At(Parsed($"hosts/{host}/{ReplacedRollout.ScenarioPath}"), "live", "addresses") as YamlSequenceNode;
            string? address = TextAt(addresses?.FirstOrDefault(entry => TextAt(entry, "node") == id), "at")?.Split(':')[0];
            var mounts = At(Parsed($"hosts/{host}/{ComposeFile.Path}"), "services", container, "volumes") as YamlSequenceNode;
            places.Add(new NodePlace(id, container, port, host, address, mounts is null ? null : DataPathOf(mounts)));
        }
        return places;
    }

    /// <summary>Only a data folder is mounted by an absolute path.</summary>
    private static string DataPathOf(YamlSequenceNode mounts) =>
        mounts.Select(mount => TextAt(mount)?.Split(':')[0]).FirstOrDefault(source => source is ['/', ..]) is { } folder
            ? folder[..folder.LastIndexOf('/')] : "the default folder";
}
