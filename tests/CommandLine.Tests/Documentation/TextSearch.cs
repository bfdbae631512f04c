using System.Text.RegularExpressions;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Searches texts with regular expressions.</summary>
internal static class TextSearch
{
    public static Regex For(string pattern) =>
        new(pattern, RegexOptions.Multiline | RegexOptions.ExplicitCapture, Regex.InfiniteMatchTimeout);

    /// <summary>The group <c>it</c> of every match.</summary>
    public static IEnumerable<string> All(string text, string pattern) => For(pattern).Matches(text).Select(m => m.Groups["it"].Value);
}
