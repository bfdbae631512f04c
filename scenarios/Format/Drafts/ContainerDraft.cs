using System.Globalization;
using Aurigraph.Scenarios.Yaml;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Drafts;

/// <summary>Equal containers of a new scenario.</summary>
/// <param name="Role">The role of their nodes.</param>
/// <param name="Count">How many there are; at least 1.</param>
/// <param name="Cores">Cores of each.</param>
/// <param name="Memory">Memory limit of each.</param>
/// <param name="Origin">Where the numbers come from, for a comment; null for none.</param>
public sealed record ContainerDraft(NodeRole Role, int Count, double Cores, ByteCount Memory, string? Origin = null)
{
    private static readonly (string Name, long Bytes)[] SizeUnits =
        [("GB", 1_000_000_000), ("GiB", 1 << 30), ("MB", 1_000_000), ("MiB", 1 << 20), ("B", 1)];

    /// <summary>Nodes in each container; at least 1.</summary>
    public int Nodes { get; init; } = 1;

    /// <summary>Further keys of the containers as YAML on one line, each after a comma.</summary>
    internal string Keys { get; init; } = "";

    /// <summary>The container group as an item of a list in YAML.</summary>
    internal string Line
    {
        get
        {
            string role = $"{Role.ToString().ToLowerInvariant()},";
            string nodes = Nodes > 1 ? $" nodes: {Nodes}," : "";
            string item = string.Create(CultureInfo.InvariantCulture,
                $"- {{ role: {role,-10} count: {Count},{nodes} cores: {Cores}, memory: {Size(Memory.Bytes)}{Keys} }}");
            return Origin is null ? item : $"{item,-68} # {CommentText.Of(Origin)}";
        }
    }

    /// <summary>A size in the largest unit that states it exactly.</summary>
    internal static string Size(long bytes) => SizeUnits.Where(u => bytes % u.Bytes == 0).Select(u => $"{bytes / u.Bytes}{u.Name}").First();
}
