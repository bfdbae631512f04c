namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>A fenced block of a document. tests/README.md describes the marks.</summary>
/// <param name="Start">Index of its first line in the document, counted from 0.</param>
/// <param name="Marks">The words after the opening fence.</param>
/// <param name="Lines">Its lines.</param>
internal sealed record CodeBlock(int Start, string[] Marks, string[] Lines)
{
    /// <summary>Whether the next block shows what this one prints.</summary>
    public bool HasShownOutput { get; private init; }

    /// <summary>Whether it is a whole scenario, not only some keys of one.</summary>
    public bool IsScenario => Is("yaml") && Lines.Contains("schema: aurigraph.sim/1");

    /// <summary>The file that the reader saves the block as; null if none.</summary>
    public string? FileName => Marks.FirstOrDefault(m => m.StartsWith("file=", StringComparison.Ordinal))?["file=".Length..];

    /// <summary>The lines, with those that end in a backslash joined to the next.</summary>
    public string[] Statements => string.Join('\n', Lines).Replace("\\\n", "", StringComparison.Ordinal).Split('\n');

    public IEnumerable<ShownCommand> Commands =>
        Is("output") || FileName is not null ? [] : Statements.Select(ShownCommand.Of).OfType<ShownCommand>();

    public bool Is(string mark) => Marks.Contains(mark);

    public static IEnumerable<CodeBlock> In(string document) => Of(File.ReadAllLines(RepositoryFolder.PathOf(document)));

    public static IEnumerable<CodeBlock> Of(string[] lines)
    {
        IEnumerable<int> fences =
            Enumerable.Range(0, lines.Length).Where(i => lines[i].TrimStart().StartsWith("```", StringComparison.Ordinal));
        CodeBlock[] blocks = [.. fences.Chunk(2).Select(pair =>
            new CodeBlock(pair[0] + 1, lines[pair[0]].Trim(' ', '`').Split(' '), lines[(pair[0] + 1)..pair[1]]))];
        return blocks.Select((block, i) => block with { HasShownOutput = i + 1 < blocks.Length && blocks[i + 1].Is("output") });
    }
}
