using System.Text.Json.Nodes;
using Aurigraph.Experiment;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Lists the fields and columns in the files of a result.</summary>
internal static class WrittenFigures
{
    public static ReferencePage Page { get; } = new("docs/reference/figures.md");

    /// <summary>The names in each JSON and CSV file of a folder, by file name.</summary>
    public static ILookup<string, string> In(string folder) =>
        Directory.EnumerateFiles(folder).SelectMany(f => InFile(f).Select(name => (File: Path.GetFileName(f), Name: name)))
            .ToLookup(n => n.File, n => n.Name, StringComparer.Ordinal);

    /// <summary>The paths of all values. Null and an empty list count as values, because their fields are unknown.</summary>
    public static IEnumerable<string> Paths(JsonNode? node, string path = "") => node switch
    {
        JsonObject fields => fields.SelectMany(f => Paths(f.Value, $"{path}.{f.Key}".TrimStart('.'))),
        JsonArray items => items.DefaultIfEmpty().SelectMany(i => Paths(i, path + "[]")).Distinct(),
        _ when path.Split('.', 3) is ["kinds", _, var figure] => [$"kinds.KIND.{figure}"],
        _ => [path.StartsWith(MetricTable.RejectionPrefix, StringComparison.Ordinal) ? MetricTable.RejectionPrefix + "REASON" : path],
    };

    public static bool IsBelow(string path, string group) => path.StartsWith(group + ".", StringComparison.Ordinal);

    /// <summary>Asserts that the reference explains everything in the results below a folder.</summary>
    public static void AreExplained(string folder)
    {
        foreach (string marker in (string[])["timeline.csv", "knees.csv"])
        {
            foreach (IGrouping<string, string> file in
                Directory.EnumerateFiles(folder, marker, SearchOption.AllDirectories).SelectMany(f => In(Path.GetDirectoryName(f)!)))
            {
                IReadOnlyList<string[]> rows = Page.RowsByName(file.Key);
                Assert.DoesNotContain(file, name => !rows.Any(r => r[0] == name || IsBelow(r[0], name)));
            }
        }
    }

    private static IEnumerable<string> InFile(string file) => Path.GetExtension(file) switch
    {
        ".json" => Paths(JsonNode.Parse(File.ReadAllText(file))),
        ".csv" => File.ReadLines(file).First().Split(','),
        _ => [],
    };
}
