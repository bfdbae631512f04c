namespace Aurigraph.Scenarios.Tables;

/// <summary>A row of a table with at least one cell that is not empty.</summary>
public sealed class Row
{
    internal Row(Cell[] cells) => Cells = cells;

    /// <summary>The cells that the line has, from the left.</summary>
    public IReadOnlyList<Cell> Cells { get; }

    /// <summary>Line on which it begins, from 1.</summary>
    public int Line => Cells[0].Line;

    /// <summary>What is wrong with its quotes. It matters only if the row is part of the table, and not of a title.</summary>
    internal TableError? Flaw { get; init; }

    /// <summary>The cells that are not empty.</summary>
    internal IEnumerable<Cell> Filled => Cells.Where(c => c.Text.Length > 0);

    /// <summary>Number of cells up to the last that is not empty.</summary>
    internal int Extent
    {
        get
        {
            int extent = Cells.Count;
            while (extent > 0 && Cells[extent - 1].Text.Length == 0)
                extent--;
            return extent;
        }
    }

    /// <summary>The cell of a column, from 0. An empty one if the line has no such column.</summary>
    public Cell this[int column] => column >= 0 && column < Cells.Count ? Cells[column] : Cells[^1] with { Text = "" };
}
