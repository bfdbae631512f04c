using System.Security.Cryptography;
using System.Text;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.History.Regression;

/// <summary>The lines that a resolved scenario copies from this program's reference cost table. A golden file names that table and leaves
/// them out.</summary>
internal static class ReferenceCostLines
{
    private const string Section = "costs:";
    private const int DigestLength = 8;

    private static readonly CostTableContent Table = CostTableFile.Reference;
    private static readonly string Text = CostTableFile.Text(Table);

    /// <summary>Indented as in a scenario. The name is not among them, because it tells which table a scenario has chosen.</summary>
    private static readonly string[] Lines =
        [.. Text.TrimEnd().Split('\n').Where(line => !line.StartsWith("name:", StringComparison.Ordinal)).Select(line => $"  {line}")];

    /// <summary>Identifies the table by its date and a digest of its content.</summary>
    public static string TableName =>
        $"{Table.Date} {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Text)))[..DigestLength]}";

    /// <summary>Returns the lines of a resolved scenario without the copied ones.</summary>
    public static IEnumerable<string> RemoveFrom(IEnumerable<string> scenario)
    {
        bool isInSection = false;
        foreach (string line in scenario)
        {
            isInSection = line.StartsWith(' ') ? isInSection : line == Section;
            if (!isInSection || line.EndsWith(':') || !Lines.Contains(line))
                yield return line;
        }
    }

    /// <summary>Gives the keys of a golden file the costs that it has left out, as far as a new run has them too.</summary>
    /// <param name="recorded">The keys of the golden file.</param>
    /// <param name="tableName">The table that it names. The values of another table are unknown, so only a cost that the new run does
    /// not take from its own table counts as changed.</param>
    /// <param name="now">The keys of the new run.</param>
    public static void Restore(IDictionary<string, string> recorded, string tableName, IReadOnlyDictionary<string, string> now)
    {
        bool isSameTable = tableName == TableName;
        foreach ((string key, string usual) in ResolvedKeys.Of([Section, .. Lines]))
        {
            if (now.TryGetValue(key, out string? current))
                recorded.TryAdd(key, isSameTable || current == usual ? usual : "as in the reference table");
        }
    }
}
