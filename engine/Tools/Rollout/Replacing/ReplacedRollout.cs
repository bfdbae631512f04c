using Aurigraph.Rollout.Text;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Rollout.Replacing;

/// <summary>Compares a rollout with the one that it replaces, whose network may be running.</summary>
public static class ReplacedRollout
{
    /// <summary>Path of the scenario within a rollout.</summary>
    internal const string ScenarioPath = "scenario.yaml";

    private const int NodesShown = 12;
    private const long FileBytesMax = 64_000_000;

    /// <summary>Warns of the nodes that new files drop or move. If there are any, it copies the old scenario beside the folder, because
    /// the folder may have the only description of the running network.</summary>
    /// <param name="folder">The folder that is about to be replaced. It need not exist.</param>
    /// <param name="files">The new files.</param>
    /// <returns>Texts with cause and remedy; none if all nodes stay where they are.</returns>
    /// <exception cref="RolloutException">The old scenario cannot be copied.</exception>
    public static IReadOnlyList<string> Review(string folder, IReadOnlyList<RolloutFile> files)
    {
        if (!File.Exists(Path.Combine(folder, RolloutManifest.Path)))
            return WarningOfNesting(folder);
        List<NodePlace> planned = NodePlace.AllOf(path => files.FirstOrDefault(file => file.Path == path)?.Content);
        List<string> warnings;
        try
        {
            warnings = [.. Changes(NodePlace.AllOf(path => Read(Path.Combine(folder, path))), planned)];
        }
        catch (Exception problem) when (problem is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            warnings = [$"The replaced rollout could not be read, so check yourself that no node is dropped or moved: {problem.Message}"];
        }
        if (warnings.Count > 0 && File.Exists(Path.Combine(folder, ScenarioPath)))
            warnings.Add($"To keep the network as it is, roll out the replaced scenario, which is now in {KeepScenario(folder)}");
        return [.. warnings.Select(QuotedText.OneLine)];
    }

    /// <summary>A user who gives the folder of a rollout as <c>--out</c> probably means to replace it.</summary>
    private static IReadOnlyList<string> WarningOfNesting(string folder)
    {
        string parent = Path.GetDirectoryName(Path.GetFullPath(folder))!;
        if (!File.Exists(Path.Combine(parent, RolloutManifest.Path)))
            return [];
        return [QuotedText.OneLine($"This is a second rollout inside {parent}, and it has none of that rollout's credentials. "
            + "To replace that rollout, give the folder above it as --out.")];
    }

    private static string? Read(string path) => File.Exists(path) ? InputFile.ReadText(path, FileBytesMax) : null;

    private static IEnumerable<string> Changes(List<NodePlace> before, List<NodePlace> planned)
    {
        var after = planned.ToDictionary(place => place.Node, StringComparer.Ordinal);
        List<string> dropped = [.. before.Select(place => place.Node).Where(node => !after.ContainsKey(node))];
        if (dropped.Count > 0)
        {
            yield return $"This rollout drops {Listed(dropped)}. Their data stays behind, and a network that loses a quorum of its "
                + "validators stops.";
        }
        List<NodePlace> kept = [.. before.Where(place => after.ContainsKey(place.Node))];
        List<string> moved = [.. kept.Select(old => Move(old, after[old.Node])).OfType<string>()];
        if (moved.Count > 0)
            yield return $"This rollout moves {Listed(moved)}. Their data does not follow them: stop them, and move it yourself.";
        List<string> renumbered = [.. kept.Where(old => old.Port != after[old.Node].Port).Select(old => old.Node)];
        if (renumbered.Count > 0)
            yield return $"This rollout changes the ports of {Listed(renumbered)}. Stop all containers before you start any with it.";
    }

    /// <summary>A host or an address that is stated for the first time is no move.</summary>
    private static string? Move(NodePlace old, NodePlace now)
    {
        (string? From, string? To)[] parts =
            [(old.Host, now.Host), (old.Address, now.Address), (old.Container, now.Container), (old.DataPath, now.DataPath)];
        return parts.Where(part => part is (not null, not null) && part.From != part.To)
            .Select(part => $"{old.Node} from {part.From} to {part.To}").FirstOrDefault();
    }

    private static string Listed(List<string> nodes) => $"{Counted.Of(nodes.Count, "node")}: {string.Join(", ", nodes.Take(NodesShown))}"
        + (nodes.Count > NodesShown ? Invariant($" and {nodes.Count - NodesShown} more") : "");

    /// <summary>No copy is overwritten: after several tries, the first one may describe what runs.</summary>
    private static string KeepScenario(string folder)
    {
        string copy = Enumerable.Range(1, int.MaxValue).Select(n => Invariant($"{folder}-replaced-{n}.yaml")).First(p => !Path.Exists(p));
        try
        {
            File.Copy(Path.Combine(folder, ScenarioPath), copy);
            return copy;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new RolloutException($"The scenario in {folder} could not be kept, so nothing was replaced: {failure.Message} "
                + "Make the folder of --out writable.");
        }
    }
}
