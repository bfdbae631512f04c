using Aurigraph.Scenarios.Advice;

namespace Aurigraph.Scenarios.Tables;

/// <summary>A table that a scenario names, and what the scenario states about it.</summary>
/// <param name="Name">The file as the scenario names it.</param>
/// <param name="Path">Path of the group of keys that describe it.</param>
/// <param name="Warnings">Receives a warning for each choice that the table leaves open.</param>
internal sealed record TableSource(string Name, string Path, WarningList Warnings)
{
    /// <summary>Name of the column with the values; null to find it.</summary>
    public string? Column { get; init; }

    /// <summary>The decimal mark; null to find it.</summary>
    public char? DecimalMark { get; init; }

    /// <summary>Warns that the table can be read in two ways.</summary>
    /// <param name="isOpen">Whether it can.</param>
    /// <param name="choice">The two ways, and the one that was taken.</param>
    /// <param name="key">The key that settles it, with the value that confirms the choice.</param>
    public void Doubt(bool isOpen, string choice, string key) =>
        Warnings.When(isOpen, "table.ambiguous", $"{Name}: {choice}. Settle it in `{Path}`, such as with `{key}`.");

    /// <summary>Finds the form of some numbers, and warns if it is in doubt.</summary>
    public NumberForm Numbers(Table table, IEnumerable<Cell> cells, double plausibleMax = double.MaxValue, bool isScaleFree = false)
    {
        var form = NumberForm.Of(table, cells, DecimalMark, plausibleMax, isScaleFree);
        Doubt(form.Doubt is not null, $"in line {form.Doubt?.Line}, {form.Readings}; the first is used",
            $"decimalMark: {(form.DecimalMark == '.' ? "point" : "comma")}");
        return form;
    }

    /// <summary>The index of the column that the scenario names; null if it names none.</summary>
    /// <exception cref="TableException">The table has no such column.</exception>
    public int? StatedColumn(Table table) => IndexOf(table, Column, "column");

    /// <summary>The index of the column that a key names; null if the name is.</summary>
    /// <exception cref="TableException">The table has no such column.</exception>
    public static int? IndexOf(Table table, string? name, string key) => name is null ? null
        : table.IndexOf(name.Trim()) is >= 0 and var index ? index
        : throw new TableException(table.Start.Error($"there is no column `{Yaml.ScalarNode.Shorten(name)}`, which `{key}` names; "
            + (table.Header is null ? "name the columns in the first line"
                : $"the file has {table.List(Enumerable.Range(0, table.Width))}")));
}
