using System.Security.Cryptography;
using System.Text;
using Aurigraph.Scenarios;
using Aurigraph.Scenarios.Costs;

namespace Aurigraph.History.Regression;

/// <summary>The lines that a resolved scenario copies from the reference cost table of some release. A golden file names that table and
/// leaves them out.</summary>
internal sealed class ReferenceCostLines
{
    private const string Section = "costs:";
    private const int DigestLength = 8;

    private static readonly Lazy<ReferenceCostLines[]> KeptTables =
        new(() => [.. ReferenceTables.Kept.Select(name => new ReferenceCostLines(name))]);

    /// <summary>Indented as in a scenario. The name is not among them, because it tells which table a scenario has chosen.</summary>
    private readonly string[] _lines;

    private ReferenceCostLines(string name)
    {
        if (!CostTableFile.TryRead(name, out CostTableContent? table, out IReadOnlyList<ScenarioError> errors))
            throw new InvalidOperationException($"The table {name} of the catalog has errors: {string.Join("; ", errors)}");
        string text = CostTableFile.Text(table with { Name = ReferenceTables.Default });
        Name = name;
        Fingerprint = $"{table.Date} {Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..DigestLength]}";
        _lines = [.. text.TrimEnd().Split('\n').Where(line => KeyOf(line) != "name").Select(line => $"  {line}")];
    }

    /// <summary>The table of this release.</summary>
    public static ReferenceCostLines Current { get; } = new(ReferenceTables.Default);

    /// <summary>The tables that the catalog keeps.</summary>
    public static IReadOnlyList<ReferenceCostLines> Kept => KeptTables.Value;

    /// <summary>The name of the table in the catalog.</summary>
    public string Name { get; }

    /// <summary>Identifies the table in golden files, by its date and a digest of its content.</summary>
    public string Fingerprint { get; }

    /// <summary>The table with which a golden file was recorded; null if the catalog lacks it, or the file names none.</summary>
    public static ReferenceCostLines? Of(Golden golden) =>
        golden.ReferenceCosts == Current.Fingerprint ? Current : Kept.FirstOrDefault(table => table.Fingerprint == golden.ReferenceCosts);

    /// <summary>Gives the keys of a golden file the costs that it has left out, as far as a new run has them too. If the values of its
    /// table are unknown, only a cost that the new run does not take from its own table counts as changed.</summary>
    /// <param name="golden">A golden file that names a table.</param>
    /// <param name="recorded">The keys of that file.</param>
    /// <param name="now">The keys of the new run.</param>
    public static void Restore(Golden golden, IDictionary<string, string> recorded, IReadOnlyDictionary<string, string> now)
    {
        ReferenceCostLines? known = Of(golden);
        foreach ((string key, string usual) in ResolvedKeys.Of([Section, .. (known ?? Current)._lines]))
        {
            if (now.TryGetValue(key, out string? current))
                recorded.TryAdd(key, known is not null || current == usual ? usual : "as in the reference table");
        }
    }

    /// <summary>Returns the lines of a resolved scenario without the copied ones. They still read as the same scenario, because a table
    /// takes its missing costs from the reference table. A table that is not based on that one stays whole.</summary>
    public IEnumerable<string> RemoveFrom(IReadOnlyList<string> scenario)
    {
        int start = scenario.TakeWhile(line => line != Section).Count() + 1;
        string[] costs = [.. scenario.Skip(start).TakeWhile(line => line.StartsWith(' '))];
        // The kernels tell the machine, which the tables of several releases share.
        bool isBasedOnThis = !_lines.Except(costs).Any(line => KeyOf(line) is "kernel" or "version");
        if (!isBasedOnThis)
            return scenario;
        return [.. scenario.Take(start), .. costs.Where(IsOwn), .. scenario.Skip(start + costs.Length)];

        // The head of a group stays if a line of the group does.
        bool IsOwn(string line, int at) =>
            costs.Skip(at + 1).TakeWhile(next => IndentOf(next) > IndentOf(line)).Append(line).Except(_lines).Any();

        static int IndentOf(string line) => line.Length - line.TrimStart().Length;
    }

    private static string KeyOf(string line) => line.TrimStart().Split(':')[0];
}
