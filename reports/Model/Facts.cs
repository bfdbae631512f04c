namespace Aurigraph.Reports.Model;

/// <summary>Texts with their names.</summary>
/// <param name="Items">The facts.</param>
public sealed record Facts(params IEnumerable<Fact> Items) : Block
{
    /// <summary>The width of the names in the summary of a run, which caveats and the next command have too.</summary>
    public const int SummaryWidth = 12;

    /// <summary>Columns of a terminal from the start of a name to the start of its text; null for two more than the longest name.</summary>
    public int? NameWidth { get; init; }

    /// <summary>How a page lays them out.</summary>
    internal FactLayout Layout { get; init; }

    /// <summary>Facts that line up with the caveats in a terminal.</summary>
    public static Facts OfSummary(params IEnumerable<Fact> items) => new(items) { NameWidth = SummaryWidth };
}

/// <summary>A text with its name.</summary>
/// <param name="Name">The name; may be empty to continue the fact before.</param>
/// <param name="Text">The text.</param>
public sealed record Fact(string Name, string Text)
{
    /// <summary>Further lines below the text.</summary>
    public IReadOnlyList<string> Details { get; init; } = [];

    /// <summary>Whether the text is code, such as a command or a hash.</summary>
    internal bool IsCode { get; init; }

    /// <summary>Whether it takes two columns of a grid.</summary>
    internal bool IsWide { get; init; }

    /// <summary>Words directly before the text, which a page shows in the colour of a success or a failure; null for none.</summary>
    internal (string Words, bool IsGood)? Status { get; init; }
}

/// <summary>How a page lays out facts.</summary>
internal enum FactLayout
{
    /// <summary>Names on the left, texts on the right.</summary>
    Pairs,

    /// <summary>Small cells, each with its name above its text.</summary>
    Grid,

    /// <summary>A list whose items start with their names.</summary>
    Bullets,

    /// <summary>A list whose names are code.</summary>
    Codes,
}
