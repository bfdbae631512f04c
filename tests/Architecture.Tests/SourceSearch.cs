using System.Text.RegularExpressions;

namespace Aurigraph.Architecture.Tests;

/// <summary>Searches the C# files of the repository line by line.</summary>
internal static class SourceSearch
{
    /// <summary>The lines below a folder that match a pattern, each as <c>file:number: text</c>. The rules and their fixture are left
    /// out, because they name what they forbid.</summary>
    public static IEnumerable<string> Offences(string folder, string pattern) =>
        from file in RepositoryFolder.Files(folder, "*.cs")
        where !file.StartsWith("tests/Architecture.Tests/", StringComparison.Ordinal) &&
            !file.StartsWith("tests/BannedApiFixture/", StringComparison.Ordinal)
        from line in Lines(file).Select((text, i) => (Text: text, Number: i + 1))
        where Holds(line.Text, pattern)
        select $"{file}:{line.Number}: {line.Text.Trim()}";

    public static bool Holds(string text, string pattern) => Regex.IsMatch(text, pattern, RegexOptions.NonBacktracking);

    public static string[] Lines(string file) => File.ReadAllLines(RepositoryFolder.PathOf(file));
}
