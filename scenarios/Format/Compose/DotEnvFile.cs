using System.Text;

namespace Aurigraph.Scenarios.Compose;

/// <summary>Reads <c>.env</c> and the files of <c>env_file</c>.</summary>
internal static class DotEnvFile
{
    /// <summary>The variables of a file.</summary>
    /// <param name="path">The file.</param>
    /// <param name="outer">Variables that values may use; they win over earlier lines.</param>
    /// <param name="budget">The limits.</param>
    /// <param name="isRaw">Whether quotes and dollar signs are plain text.</param>
    /// <exception cref="ComposeException">A line is invalid, or the file exceeds a limit.</exception>
    public static OrderedDictionary<string, ComposeNode> Read(string path, Func<string, string?> outer, ComposeBudget budget, bool isRaw)
    {
        ComposePlace file = new(path, "");
        string[] lines = budget.Read(file).Split('\n');
        OrderedDictionary<string, ComposeNode> found = [];
        string? Known(string name) => outer(name) ?? found.GetValueOrDefault(name)?.Text;
        int next = 0;
        while (next < lines.Length)
        {
            string line = lines[next++].TrimStart();
            if (line.Length == 0 || line[0] == '#')
                continue;
            ComposePlace at = file with { Line = next, Column = 1 };
            if (line.StartsWith("export ", StringComparison.Ordinal) || line.StartsWith("export\t", StringComparison.Ordinal))
                line = line["export ".Length..];
            int sign = line.AsSpan().IndexOfAny('=', ':');
            string name = (sign < 0 ? line : line[..sign]).Trim();
            if (name.Length == 0 || !name.All(c => char.IsLetterOrDigit(c) || c is '_' or '.' or '-' or '[' or ']'))
                throw at.Error("", "NAME=VALUE was expected; start a comment with `#`, and quote a value of several lines");
            if (sign < 0)
            {
                if (outer(name) is { } inherited)
                    found[name] = new(at) { Text = inherited, Size = ComposeBudget.SizeOf(inherited) };
                continue;
            }
            string value = line[(sign + 1)..].TrimStart();
            if (!isRaw && value is ['"' or '\'', ..])
                value = Quoted(value, lines, ref next, at);
            else if (!isRaw)
                value = value.Split([" #", "\t#"], 2, StringSplitOptions.None)[0].TrimEnd();
            found[name] = isRaw ? new(at) { Text = value, Size = ComposeBudget.SizeOf(value) } : Interpolation.Of(value, Known, budget, at);
        }
        return found;
    }

    /// <summary>The text between quotes, which may span lines. Dollar signs that start no variable are doubled.</summary>
    private static string Quoted(string line, string[] lines, ref int next, ComposePlace at)
    {
        char quote = line[0];
        StringBuilder text = new();
        int index = 1;
        while (true)
        {
            if (index == line.Length)
            {
                line = next < lines.Length ? lines[next++] : throw at.Error("", "a quote is not closed; close it");
                index = 0;
                text.Append('\n');
                continue;
            }
            char c = line[index++];
            if (c == quote)
                return text.ToString();
            if (c == '\\' && index < line.Length && (line[index] == quote || (quote == '"' && "\\$nrt".Contains(line[index]))))
                text.Append(line[index++] switch { 'n' => "\n", 'r' => "\r", 't' => "\t", '$' => "$$", char other => $"{other}" });
            else
                text.Append(c, c == '$' && quote == '\'' ? 2 : 1);
        }
    }
}
