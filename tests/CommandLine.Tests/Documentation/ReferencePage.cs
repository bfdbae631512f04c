namespace Aurigraph.CommandLine.Tests.Documentation;

/// <summary>A page whose tables follow the program. <c>AURIGRAPH_APPROVE=1</c> writes them instead of comparing them.</summary>
/// <param name="path">Path of the page in the repository.</param>
internal sealed class ReferencePage(string path)
{
    private const int HeadLines = 2;

    public string[] Lines => File.ReadAllLines(RepositoryFolder.PathOf(path));

    /// <summary>The cells of a row; the first without its backticks.</summary>
    public static string[] Cells(string row) => [.. row[2..^2].Split(" | ").Select((cell, i) => i == 0 ? cell.Trim('`') : cell)];

    /// <summary>The rows of the first table below a heading.</summary>
    public IReadOnlyList<string[]> Rows(string heading) => [.. Lines[Table(heading)].Skip(HeadLines).Select(Cells)];

    /// <summary>The same rows, with one for each name of a <see cref="NameFamily"/>.</summary>
    public IReadOnlyList<string[]> RowsByName(string heading) =>
        [.. Rows(heading).SelectMany(row => NameFamily.Expand(row[0]).Select(name => (string[])[name, .. row[1..]]))];

    /// <summary>The headings of the third level below one of the second.</summary>
    public IEnumerable<string> Subheadings(string heading) => Lines.SkipWhile(l => l != "## " + heading).Skip(1)
        .TakeWhile(l => l is not ['#', '#', ' ', ..]).Where(l => l is ['#', '#', '#', ' ', ..]).Select(l => l.TrimStart('#', ' '));

    /// <summary>Asserts the whole page.</summary>
    public void Is(IEnumerable<string> lines)
    {
        string[] wanted = [.. lines];
        if (Approval.IsRequested)
            File.WriteAllText(RepositoryFolder.PathOf(path), string.Join('\n', wanted) + "\n");
        Assert.True(wanted.SequenceEqual(Lines), $"{path} is out of date; run this test with AURIGRAPH_APPROVE=1.\n" +
            string.Join('\n', wanted.Except(Lines).Select(l => "+ " + l).Concat(Lines.Except(wanted).Select(l => "- " + l))));
    }

    /// <summary>Asserts the table below a heading.</summary>
    public void HasTable(string heading, string[] columns, IEnumerable<string[]> rows)
    {
        Range table = Table(heading);
        Is([.. Lines[..table.Start], .. TableOf(columns, rows), .. Lines[table.End..]]);
    }

    /// <summary>Asserts the lines between the comments <c>begin NAME</c> and <c>end</c>.</summary>
    public void HasPart(string name, IEnumerable<string> lines)
    {
        int start = Array.IndexOf(Lines, $"<!-- begin {name} -->");
        Assert.True(start >= 0, $"{path} needs a line `<!-- begin {name} -->`.");
        Is([.. Lines[..(start + 1)], .. lines, .. Lines[Array.IndexOf(Lines, "<!-- end -->", start)..]]);
    }

    /// <summary>Asserts that a table has each of these names once, and no other. The program gives the names; people write the other
    /// cells, and may join rows into a <see cref="NameFamily"/>.</summary>
    public void Explains(string heading, IEnumerable<string> names)
    {
        string[] columns = Cells(Lines[Table(heading).Start]);
        string[] wanted = [.. names.Distinct(StringComparer.Ordinal)];
        List<string[]> kept = [.. Rows(heading).Where(r => NameFamily.Expand(r[0]).Intersect(wanted).Any())];
        IEnumerable<string[]> added = wanted.Except(kept.SelectMany(r => NameFamily.Expand(r[0])))
            .Select(n => (string[])[n, .. columns[1..].Select(_ => "?")]);
        HasTable(heading, columns, kept.Concat(added));
        Assert.All(Rows(heading), r => Assert.False(r.Any(c => c is "" or "?"), $"{path}: fill in the row `{r[0]}` under {heading}."));
        Assert.Equal(wanted.Order(StringComparer.Ordinal), RowsByName(heading).Select(r => r[0]).Order(StringComparer.Ordinal));
    }

    /// <summary>The lines of a table whose first column is code.</summary>
    public static IEnumerable<string> TableOf(string[] columns, IEnumerable<string[]> rows) =>
        [Row(columns), Row(columns.Select(_ => "---")), .. rows.Select(r => Row([$"`{r[0]}`", .. r[1..]]))];

    private static string Row(IEnumerable<string> cells) =>
        $"| {string.Join(" | ", cells.Select(c => c.Replace("|", "\\|", StringComparison.Ordinal)))} |";

    private Range Table(string heading)
    {
        string[] lines = Lines;
        int section = Array.FindIndex(lines, l => l is ['#', '#', ..] && l.TrimStart('#') == " " + heading);
        Assert.True(section >= 0, $"{path} needs a heading `## {heading}` with a table below it.");
        int start = Array.FindIndex(lines, section, l => l.StartsWith('|'));
        return start..(start + lines.Skip(start).TakeWhile(l => l.StartsWith('|')).Count());
    }
}
