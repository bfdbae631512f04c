using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Compose;

/// <summary>Lists names in a remark.</summary>
internal static class NameList
{
    private const int ShownMax = 60;

    /// <summary>The different names with commas between them; of very many, the first ones and the number of the rest.</summary>
    public static string Of(IEnumerable<string> names)
    {
        string[] all = [.. names.Distinct()];
        return string.Join(", ", all.Take(ShownMax).Select(ScalarNode.Shorten))
            + (all.Length > ShownMax ? $" and {all.Length - ShownMax} more" : "");
    }
}
