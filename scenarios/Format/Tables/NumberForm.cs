namespace Aurigraph.Scenarios.Tables;

/// <summary>How some cells of a table write numbers. Most numbers say it themselves. For one such as <c>8,100</c>, the other numbers
/// decide: by their decimal mark, or else by their size.</summary>
public sealed class NumberForm
{
    private NumberForm(char decimalMark, Cell? doubt = null) => (DecimalMark, Doubt) = (decimalMark, doubt);

    /// <summary>The decimal mark of numbers that leave it open: a point or a comma.</summary>
    public char DecimalMark { get; }

    /// <summary>The first cell that could be read in two ways; null if the table leaves no doubt.</summary>
    public Cell? Doubt { get; }

    /// <summary>The two readings of <see cref="Doubt"/> for a message, the chosen one first.</summary>
    public string Readings => Doubt is { } cell && Numeral.Of(cell.Text) is { } number
        ? $"{cell.Shown} may be {number.Plain(DecimalMark)} or {number.Plain(Numeral.Other(DecimalMark))}" : "";

    /// <summary>Finds the form of numbers that are of different kinds, so that their sizes say nothing.</summary>
    public static NumberForm OfMixed(Table table, IEnumerable<Cell> cells)
    {
        ArgumentNullException.ThrowIfNull(table);
        return Of(table, cells.Where(cell => Numeral.Of(cell.Text) is { OpenMark: not null } or { DecimalMark: not null }), null);
    }

    /// <summary>Finds the form of numbers of one kind.</summary>
    /// <param name="table">Their table.</param>
    /// <param name="cells">Their cells.</param>
    /// <param name="stated">The decimal mark, if the user stated it.</param>
    /// <param name="plausibleMax">No such number is larger.</param>
    /// <param name="isScaleFree">Whether only the ratios between the numbers matter.</param>
    internal static NumberForm Of(
        Table table, IEnumerable<Cell> cells, char? stated, double plausibleMax = double.MaxValue, bool isScaleFree = false)
    {
        if (stated is { } known)
            return new NumberForm(known);
        (Cell Cell, Numeral Number)[] numbers =
            [.. cells.Select(cell => (cell, number: Numeral.Of(cell.Text))).Where(n => n.number is not null)
                .Select(n => (n.cell, n.number!.Value))];
        (Cell Cell, Numeral Number)[] open = [.. numbers.Where(n => n.Number.OpenMark is not null)];
        if (open.Length == 0)
            return new NumberForm('.');
        char mark = open[0].Number.OpenMark!.Value, other = Numeral.Other(mark);
        if (Proven(numbers.Select(n => n.Number)) is { } proven)
            return new NumberForm(proven);
        if (open.Any(n => n.Number.OpenMark != mark))
            return new NumberForm(table.Separator == ';' ? ',' : '.', open[0].Cell);
        if (open.Any(n => n.Number.Value(other) > plausibleMax))
            return new NumberForm(mark);
        // Semicolons are used where the comma is the decimal mark.
        bool isUsual = mark == ',' == (table.Separator == ';') || table.Separator == TableLines.NoSeparator;
        if (Proven(table.Rows.Take(1_000).SelectMany(row => row.Cells).Select(cell => Numeral.Of(cell.Text)).OfType<Numeral>()
            .Where(number => number.Unit.Length == 0)) is { } nearby && (nearby == mark || !isUsual || table.Separator != ','))
            return new NumberForm(nearby);
        double[] whole = [.. numbers.Where(n => n.Number.OpenMark is null).Select(n => n.Number.Size('.')).Where(v => v > 0)];
        bool areThousands = !isUsual && (table.Separator == ',' || open.All(n => n.Number.EndsWithZero));
        return whole.Length > 0 ? BySize(open, whole, isUsual, table.Separator)
            : new NumberForm(areThousands ? other : mark, isUsual || isScaleFree ? null : open[0].Cell);
    }

    /// <summary>Reads a cell as a number and a unit.</summary>
    /// <param name="cell">The cell.</param>
    /// <param name="number">The number, finite; 0 if there is none.</param>
    /// <param name="unit">The text after the number.</param>
    public bool TryRead(Cell cell, out double number, out string unit)
    {
        Numeral? numeral = Numeral.Of(cell.Text);
        double value = numeral?.Value(DecimalMark) ?? double.NaN;
        (number, unit) = (double.IsFinite(value) ? value : 0, numeral?.Unit ?? "");
        return double.IsFinite(value);
    }

    /// <summary>The text of a cell as a scenario would state it: a number with a decimal point, no exponent, and no space before its
    /// unit. The text itself if it is no number.</summary>
    public string Plain(Cell cell) => TryRead(cell, out double number, out string unit) && Math.Abs(number) < 1e18
        ? Shapes.Unit.Exact(number).ToString(System.Globalization.CultureInfo.InvariantCulture) + unit : cell.Text;

    private static char? Proven(IEnumerable<Numeral> numbers) =>
        numbers.Select(number => number.DecimalMark).OfType<char>().Distinct().ToArray() is [var only] ? only : null;

    /// <summary>Chooses the reading that is closer to the whole numbers. A last 0 speaks for thousands, since a program that drops all
    /// decimals of some numbers would drop that one, too.</summary>
    private static NumberForm BySize((Cell Cell, Numeral Number)[] open, double[] whole, bool isUsual, char separator)
    {
        char mark = open[0].Number.OpenMark!.Value, other = Numeral.Other(mark);
        (double low, double high) = (Math.Log10(whole.Min()), Math.Log10(whole.Max()));
        double Decades(char decimalMark) => open.Select(n => Math.Log10(Math.Abs(n.Number.Size(decimalMark))))
            .Min(size => Math.Max(0, Math.Max(low - size, size - high)));
        bool endsWithZero = open.Any(n => n.Number.EndsWithZero);
        double forThousands = Decades(mark) - Decades(other) + (endsWithZero ? 1 : 0);
        if (isUsual && (!endsWithZero || separator == ','))
            return new NumberForm(mark, forThousands > (separator == ',' ? 2 : 1) ? open[0].Cell : null);
        if (mark == ',' && separator == ',')
            forThousands++;
        return new NumberForm(forThousands > 0 ? other : mark, Math.Abs(forThousands) < 1 ? open[0].Cell : null);
    }
}
