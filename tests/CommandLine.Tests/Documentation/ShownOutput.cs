using System.Text.RegularExpressions;

namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>Compares the output in a document with the real one.</summary>
internal static class ShownOutput
{
    private const string Gap = "...";
    private const string Number = @"\d+([.,]\d+)*";

    /// <summary>What gives away the output of a run: a figure with its unit, the time of an event, or a prompt.</summary>
    private static readonly Regex OfRun = TextSearch.For(@"\d[KM]? (TPS|ms|%)|^\s*\d+\.\d{6}\s|^\$ aurigraph-sim");

    /// <summary>The blocks that show an output which no test compares. Only that of real nodes, marked <c>live</c>, may stay unchecked,
    /// because it differs each time.</summary>
    public static IEnumerable<CodeBlock> Unchecked(IEnumerable<CodeBlock> blocks)
    {
        CodeBlock? previous = null;
        foreach (CodeBlock block in blocks)
        {
            if (block.Is("output") ? !IsRun(previous) : IsUnmarkedOutput(block))
                yield return block;
            previous = block;
        }
    }

    /// <summary>Finds the shown lines in the output, in order, and returns them with the numbers of the output. Three dots stand for any
    /// text. Returns null if more than numbers differ.</summary>
    public static string[]? Renewed(string[] shown, string output)
    {
        List<string> renewed = [];
        string[] rest = output.Split('\n');
        foreach (string line in shown)
        {
            if (line.Trim() is Gap or "")
            {
                renewed.Add(line);
                continue;
            }
            string pattern = string.Join(".*?", line.Trim().Split(Gap).Select(part =>
                string.Join($"(?<it>{Number})", TextSearch.For(Number).Split(part).Select(Literal))));
            Regex wanted = TextSearch.For($@"^\s*{pattern}\s*$");
            (int Index, string Text)[] found =
                [.. rest.Index().Where(r => wanted.IsMatch(r.Item)).Select(r => (r.Index, WithNumbers(line, wanted.Match(r.Item))))];
            if (found.Length == 0)
                return null;
            (int index, string text) = found.FirstOrDefault(f => f.Text == line, found[0]);
            renewed.Add(text);
            rest = rest[(index + 1)..];
        }
        return [.. renewed];
    }

    private static bool IsRun(CodeBlock? block) =>
        block is not null && DocumentSession.Runs(block, withLong: false) && !block.Commands.Any(c => c.NeedsOthers);

    private static bool IsUnmarkedOutput(CodeBlock block) =>
        block.Marks[0] is "" or "text" or "console" && !block.Is("live") && block.Lines.Any(OfRun.IsMatch);

    private static string Literal(string text) => string.Join(@"\s+", TextSearch.For(" +").Split(text).Select(Regex.Escape));

    private static string WithNumbers(string line, Match actual)
    {
        int next = 0;
        return TextSearch.For(Number).Replace(line, _ => actual.Groups["it"].Captures[next++].Value);
    }
}
