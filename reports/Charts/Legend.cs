using Aurigraph.Reports.Page;

namespace Aurigraph.Reports.Charts;

/// <summary>Names the symbols of a drawing, in rows.</summary>
/// <param name="Entries">The symbols.</param>
/// <param name="Width">The room for a row, in pixels.</param>
/// <param name="Columns">How many entries a row has, at equal distances; null for as many as fit.</param>
internal sealed record Legend(IReadOnlyList<Legend.Entry> Entries, double Width, int? Columns = null)
{
    private const int RowHeight = 18;
    private const int SymbolToText = 6;
    private const int EntriesApart = 9;

    /// <summary>The height of all rows, in pixels.</summary>
    public int Height => Entries.Count == 0 ? 0 : RowHeight * (Places().Last().Row + 1);

    /// <summary>A square in a class of the style sheet.</summary>
    public static Entry Swatch(string css, string text) => new(text, 11, (canvas, x, y) => canvas.Rectangle(css, x, y - 5.5, 11, 11));

    /// <summary>A piece of the line of a series.</summary>
    public static Entry Line(string series, string text) =>
        new(text, 23, (canvas, x, y) => canvas.Group(series, () => canvas.Line("line", x, y, x + 23, y)));

    /// <summary>Draws the rows from a corner.</summary>
    public void Draw(SvgCanvas canvas, double left, double top)
    {
        foreach ((Entry entry, double x, int row) in Places())
        {
            double middle = top + (RowHeight * (row + 0.5));
            entry.DrawSymbol(canvas, left + x, middle);
            canvas.Text("small", left + x + entry.SymbolWidth + SymbolToText, middle + 4, entry.Text);
        }
    }

    private IEnumerable<(Entry Entry, double X, int Row)> Places()
    {
        (double x, int row) = (0, 0);
        foreach (Entry entry in Entries)
        {
            double own = entry.SymbolWidth + SymbolToText + SvgCanvas.TextWidth(entry.Text, 11);
            double needed = Width / Columns ?? own;
            if (x > 0 && x + needed > Width + 0.5)
                (x, row) = (0, row + 1);
            yield return (entry, x, row);
            x += Columns is null ? own + EntriesApart : needed;
        }
    }

    /// <summary>A symbol and its name.</summary>
    /// <param name="Text">The name.</param>
    /// <param name="SymbolWidth">Pixels.</param>
    /// <param name="DrawSymbol">Draws it from its left end, around a vertical coordinate.</param>
    internal sealed record Entry(string Text, double SymbolWidth, Action<SvgCanvas, double, double> DrawSymbol);
}
