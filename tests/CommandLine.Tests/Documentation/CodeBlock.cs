namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>A fenced block of a document. CONTRIBUTING.md describes the marks.</summary>
/// <param name="Start">Index of its first line in the document, counted from 0.</param>
/// <param name="Marks">The words after the opening fence.</param>
/// <param name="Lines">Its lines.</param>
internal sealed record CodeBlock(int Start, string[] Marks, string[] Lines)
{
    /// <summary>The file that the reader saves the block as; null if none.</summary>
    public string? FileName => Marks.FirstOrDefault(m => m.StartsWith("file=", StringComparison.Ordinal))?["file=".Length..];

    /// <summary>The lines, with those that end in a backslash joined to the next.</summary>
    public string[] Statements => string.Join('\n', Lines).Replace("\\\n", "", StringComparison.Ordinal).Split('\n');

    public IEnumerable<ShownCommand> Commands =>
        Is("output") || FileName is not null ? [] : Statements.Select(ShownCommand.Of).OfType<ShownCommand>();

    public bool Is(string mark) => Marks.Contains(mark);

    public static IEnumerable<CodeBlock> In(string document)
    {
        string[] lines = File.ReadAllLines(RepositoryFolder.PathOf(document));
        return Enumerable.Range(0, lines.Length).Where(i => lines[i].TrimStart().StartsWith("```", StringComparison.Ordinal)).Chunk(2)
            .Select(fence => new CodeBlock(fence[0] + 1, lines[fence[0]].Trim(' ', '`').Split(' '), lines[(fence[0] + 1)..fence[1]]));
    }
}
