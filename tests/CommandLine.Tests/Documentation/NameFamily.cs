namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Writes and reads several names in one cell of a table: <c>finality.{p50, p95}</c> stands for two.</summary>
internal static class NameFamily
{
    /// <summary>What stands between two names of a cell, each of which is in backticks.</summary>
    private const string Separator = "`, `";

    /// <summary>The text of a cell, in which names that differ only after their last dot are one family.</summary>
    public static string Fold(IEnumerable<string> names)
    {
        IEnumerable<string> families = names.GroupBy(Parent, name => name[Parent(name).Length..], StringComparer.Ordinal)
            .SelectMany(family => family.Key.Length > 0 && family.Skip(1).Any()
                ? [$"{family.Key}{{{string.Join(", ", family)}}}"]
                : family.Select(last => family.Key + last));
        return $"`{string.Join(Separator, families)}`";
    }

    /// <summary>All names that a cell stands for.</summary>
    public static IEnumerable<string> Expand(string cell) => cell.Trim('`').Split(Separator).SelectMany(WithoutBraces);

    private static string Parent(string name) => name[..(name.LastIndexOf('.') + 1)];

    private static IEnumerable<string> WithoutBraces(string family)
    {
        int open = family.IndexOf('{', StringComparison.Ordinal);
        if (open < 0)
            return [family];
        int close = family.IndexOf('}', open);
        return family[(open + 1)..close].Split(", ").SelectMany(member => WithoutBraces(family[..open] + member + family[(close + 1)..]));
    }
}
