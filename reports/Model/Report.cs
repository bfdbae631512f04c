namespace Aurigraph.Reports.Model;

/// <summary>What a command tells its reader, without any markup. All text in it is plain and untrusted; each writer escapes it.</summary>
/// <remarks>Every writer puts the caveats directly below the headline, so no kind of report decides where they go or whether to show them.
/// Blocks may be produced on demand: a terminal does not pay for the charts of a page.</remarks>
/// <param name="Kind">What it is, for example "run report".</param>
/// <param name="Verdict">The answer, in a sentence or two.</param>
/// <param name="Caveats">What changes how all of it must be read.</param>
public sealed record Report(string Kind, string Verdict, Caveats Caveats)
{
    /// <summary>The title of the page.</summary>
    public string Title { get; init; } = Kind;

    /// <summary>What it is about, for the header of the page: scenario, seed and the like.</summary>
    public IReadOnlyList<Subject> Subjects { get; init; } = [];

    /// <summary>The date in the header; null omits it, so that equal results give equal pages.</summary>
    public DateOnly? Date { get; init; }

    /// <summary>What was asked, which a terminal repeats before the verdict; null if the verdict says it.</summary>
    public string? Question { get; init; }

    /// <summary>Whether the page shows the verdict in the colour of a failure.</summary>
    public bool IsAlarming { get; init; }

    /// <summary>The key figures above the verdict of a page.</summary>
    public IEnumerable<Block> Opening { get; init; } = [];

    /// <summary>The sentences that complete the verdict.</summary>
    public IEnumerable<Block> Lead { get; init; } = [];

    /// <summary>The sections, with their tables and charts.</summary>
    public IEnumerable<Block> Body { get; init; } = [];

    /// <summary>What a terminal shows instead of lead and body; null if they are short enough.</summary>
    public IEnumerable<Block>? Summary { get; init; }

    /// <summary>What to run next; null if nothing suggests itself.</summary>
    public NextCommand? Next { get; init; }

    /// <summary>What the page embeds besides the common style sheet.</summary>
    internal PageAssets Assets { get; init; } = new();
}

/// <summary>An entry of the header of a page.</summary>
/// <param name="Text">The text.</param>
public sealed record Subject(string Text)
{
    /// <summary>Code that follows the text, such as a hash; may be empty.</summary>
    public string Code { get; init; } = "";

    /// <summary>Where the entry leads, relative to the page; null for nowhere.</summary>
    public string? Target { get; init; }

    /// <summary>Whether it has the colour of a failure.</summary>
    public bool IsAlarming { get; init; }
}

/// <summary>The command with which a reader goes on.</summary>
/// <param name="Command">The command, ready for a shell.</param>
/// <param name="Purpose">What it is good for; may be empty. A terminal leaves it out.</param>
public sealed record NextCommand(string Command, string Purpose = "");

/// <summary>Styles, script and data of a page. Styles and script are ours, never input.</summary>
/// <param name="Styles">Resource names of the style sheets.</param>
internal sealed record PageAssets(params string[] Styles)
{
    /// <summary>The script; null forbids scripts.</summary>
    public string? Script { get; init; }

    /// <summary>The ID of the element from which the script reads its data, and that data as JSON without a <c>&lt;</c>.</summary>
    public (string Id, Func<string> Json)? Data { get; init; }
}
