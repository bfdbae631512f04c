namespace Aurigraph.Reports.Model;

/// <summary>A part of a report. Every writer knows every kind of block.</summary>
public abstract record Block
{
    private protected Block()
    {
    }
}

/// <summary>Blocks that belong together. A terminal sets a section off by an empty line.</summary>
/// <param name="Blocks">The blocks.</param>
public sealed record Section(params IEnumerable<Block> Blocks) : Block
{
    /// <summary>Its classes in the style sheet, such as <c>columns</c>; may be empty. Never input.</summary>
    public string Css { get; init; } = "";
}

/// <summary>Blocks that take one place in the layout of a page, such as a column. Other writers just write the blocks.</summary>
/// <param name="Blocks">The blocks.</param>
internal sealed record Box(params IEnumerable<Block> Blocks) : Block
{
    /// <summary>Its classes in the style sheet; may be empty. Never input.</summary>
    public string Css { get; init; } = "";
}

/// <summary>Blocks that a page shows only on request, and does not print. Other writers give them a heading.</summary>
/// <param name="Title">What the reader gets by opening it.</param>
/// <param name="Blocks">The blocks.</param>
internal sealed record Fold(string Title, params IEnumerable<Block> Blocks) : Block;

/// <summary>The title of what follows.</summary>
/// <param name="Finding">The title.</param>
/// <param name="Detail">A smaller line below it; may be empty.</param>
public sealed record Heading(string Finding, string Detail = "") : Block
{
    /// <summary>Whether it is the title of a part of a section.</summary>
    public bool IsMinor { get; init; }
}

/// <summary>A paragraph.</summary>
/// <param name="Text">The text.</param>
/// <param name="Style">Its weight.</param>
public sealed record Prose(string Text, ProseStyle Style = ProseStyle.Plain) : Block
{
    /// <summary>Words in bold before the text; may be empty.</summary>
    public string Name { get; init; } = "";

    /// <summary>The file to which the paragraph leads, relative to the report; null for none. Never input.</summary>
    public string? Target { get; init; }

    /// <summary>A link after the text: its words, and its file relative to the report. Null for none.</summary>
    internal (string Words, string File)? Link { get; init; }

    /// <summary>Classes that replace those of its style; null keeps them. Never input.</summary>
    internal string? Css { get; init; }

    /// <summary>A remark, which a terminal indents.</summary>
    public static Prose Note(string text) => new(text, ProseStyle.Note);

    /// <summary>Sentences below the verdict.</summary>
    public static Prose Beneath(string text) => new(text, ProseStyle.Beneath);
}

/// <summary>The weight of a paragraph.</summary>
public enum ProseStyle
{
    /// <summary>Running text.</summary>
    Plain,

    /// <summary>Completes the verdict.</summary>
    Beneath,

    /// <summary>Stands out.</summary>
    Strong,

    /// <summary>Is small on a page, and indented in a terminal.</summary>
    Note,

    /// <summary>Weakens the verdict, and looks like a caveat.</summary>
    Warning,
}

/// <summary>A list of sentences.</summary>
/// <param name="Items">The sentences.</param>
internal sealed record Bullets(IEnumerable<string> Items) : Block
{
    /// <summary>Its classes in the style sheet. Never input.</summary>
    public string Css { get; init; } = "lines";

    /// <summary>Whether the sentences put code between backticks. One with an odd number of them has no code.</summary>
    public bool MarksCode { get; init; }

    /// <summary>The parts of an item, in which text and code alternate. Text comes first.</summary>
    public IReadOnlyList<string> Parts(string item) => MarksCode && item.Count(c => c == '`') % 2 == 0 ? item.Split('`') : [item];
}

/// <summary>Lines that keep their spaces, such as a file or a histogram.</summary>
/// <param name="Lines">The lines, without line feeds.</param>
public sealed record Listing(IEnumerable<string> Lines) : Block;

/// <summary>A chart. A page draws it; other writers show what they can of it.</summary>
/// <param name="Heading">The finding, and what is drawn.</param>
/// <param name="Svg">Returns the drawings, whose text is escaped.</param>
internal sealed record Figure(Heading Heading, Func<string> Svg) : Block
{
    /// <summary>Remarks below the drawing.</summary>
    public IReadOnlyList<Block> Notes { get; init; } = [];

    /// <summary>The file with its picture, relative to the report; null if there is none. Never input.</summary>
    public string? Picture { get; init; }

    /// <summary>What it shows, for writers that cannot draw; null if no table has that.</summary>
    public Block? Values { get; init; }

    /// <summary>A chart with a drawing for wide pages and one for narrow pages.</summary>
    /// <param name="heading">The finding, and what is drawn.</param>
    /// <param name="draw">Returns a drawing; its argument says whether the page is narrow.</param>
    public static Figure Of(Heading heading, Func<bool, string> draw) => new(heading, () => draw(false) + draw(true));

    public static Figure Of(Charts.Chart chart) =>
        Of(new Heading(chart.Finding, chart.Drawn), narrow => chart.Draw(narrow).ToString()) with
        {
            Notes = [.. chart.Notes.Select(Prose.Note)],
        };
}

/// <summary>What only a page can show, such as controls for a script. This is the one block with markup, and it escapes its own
/// text.</summary>
/// <param name="Html">Returns the markup.</param>
/// <param name="Otherwise">What other writers show instead.</param>
internal sealed record Widget(Func<string> Html, params IEnumerable<Block> Otherwise) : Block;
