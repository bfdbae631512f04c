using Aurigraph.Reports.Model;

namespace Aurigraph.Reports.Tables;

/// <summary>A table of a report. Cells are plain text; the writers escape them.</summary>
/// <param name="Id">ID in the page.</param>
/// <param name="Finding">The finding, used as title; empty if the page has the title.</param>
/// <param name="Drawn">Description of the contents: units and scope.</param>
/// <param name="Columns">The columns.</param>
/// <param name="Rows">Rows with one cell per column.</param>
public sealed record ReportTable(
    string Id, string Finding, string Drawn, IReadOnlyList<TableColumn> Columns, IReadOnlyList<IReadOnlyList<string>> Rows) : Block
{
    /// <summary>A note below the table, for example about missing rows; may be empty.</summary>
    public string Note { get; init; } = "";

    /// <summary>Its class in the style sheet. On narrow screens, each row of a stacked table becomes a stack of named cells.</summary>
    public string Css { get; init; } = "stacked";

    /// <summary>A table without a title. A terminal also leaves out the header if no column has a name.</summary>
    public static ReportTable Of(IReadOnlyList<TableColumn> columns, IEnumerable<IReadOnlyList<string>> rows) =>
        new("table", "", "", columns, [.. rows]);
}

/// <summary>A column.</summary>
/// <param name="Name">Header of the column.</param>
/// <param name="Kind">Kind of its cells.</param>
public sealed record TableColumn(string Name, ColumnKind Kind = ColumnKind.Text)
{
    /// <summary>For each row, the share from 0 to 1 that the page shows as a bar, and whether it stands out; null for no bars.</summary>
    public IReadOnlyList<(double Share, bool IsHigh)>? Bars { get; init; }

    /// <summary>Whether its cells are aligned right.</summary>
    internal bool IsFigure => Kind is ColumnKind.Number or ColumnKind.Strong;
}

/// <summary>The kind of cells in a column, which determines how they are shown.</summary>
public enum ColumnKind
{
    /// <summary>Words.</summary>
    Text,

    /// <summary>The name of the row.</summary>
    Head,

    /// <summary>A figure, aligned right.</summary>
    Number,

    /// <summary>The main figure of the table, aligned right and bold.</summary>
    Strong,

    /// <summary>A verdict; the page adds an icon.</summary>
    Verdict,

    /// <summary>Code, such as a key or a command.</summary>
    Code,
}
