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

    /// <summary>Returns the lines of a resolved scenario without the copied ones. They still read as the same scenario, because a table
    /// takes its missing costs from the reference table. A table that is not based on that one stays whole.</summary>
    public static IEnumerable<string> RemoveFrom(IReadOnlyList<string> scenario)
    {
        int start = scenario.TakeWhile(line => line != Section).Count() + 1;
        string[] costs = [.. scenario.Skip(start).TakeWhile(line => line.StartsWith(' '))];
        bool isBasedOnReference = costs.Intersect(Lines).Any(line => line.StartsWith("  kernel:", StringComparison.Ordinal));
        if (!isBasedOnReference)
            return scenario;
        return [.. scenario.Take(start), .. costs.Where(IsOwn), .. scenario.Skip(start + costs.Length)];

        // The head of a group stays if a line of the group does.
        bool IsOwn(string line, int at) =>
            costs.Skip(at + 1).TakeWhile(next => IndentOf(next) > IndentOf(line)).Append(line).Except(Lines).Any();

        static int IndentOf(string line) => line.Length - line.TrimStart().Length;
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
