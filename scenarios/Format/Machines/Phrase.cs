using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;
using Aurigraph.Scenarios.Yaml;

namespace Aurigraph.Scenarios.Machines;

/// <summary>The text of a cell while it is read. A reader takes out each part that it understands, and then requires that nothing is
/// left, so that no part is dropped in silence. Every method throws a <see cref="TableException"/> for a bad cell.</summary>
internal sealed partial class Phrase
{
    /// <summary>How the patterns of cells are matched.</summary>
    public const RegexOptions Loosely = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    /// <summary>The pattern of a number with any decimal mark and thousands separators.</summary>
    public const string Digits = @"(?:[0-9]+(?:[.,'\u2019][0-9]+|[ \u00a0\u202f][0-9]{3}(?![0-9]))*(?:e[-+]?[0-9]+)?|\.[0-9]+)";

    /// <summary>The longest cell with a figure. It also bounds the time that the patterns take.</summary>
    public const int LengthMax = 200;

    /// <summary>The patterns backtrack, but <see cref="LengthMax"/> bounds their work. With a time limit, a busy machine would read a
    /// list differently.</summary>
    public const int TimeoutMs = Timeout.Infinite;

    private const double FigureMax = 1e17;

    private readonly Sheet _sheet;
    private readonly Row _row;
    private readonly int _column;

    /// <summary>Begins to read a cell, or a part of its text.</summary>
    public Phrase(Sheet sheet, Row row, int column, string? part = null)
    {
        (_sheet, _row, _column) = (sheet, row, column);
        Rest = Text = part ?? (row[column].IsMissing || Unknown().IsMatch(row[column].Text) ? "" : row[column].Text);
        if (Text.Length > LengthMax)
            throw Bad($"is too long; write at most {LengthMax} characters");
        if (Negative().IsMatch(Text))
            throw Bad("is negative; write a number from 0 up");
    }

    /// <summary>The whole text; empty if the cell has no value.</summary>
    public string Text { get; }

    /// <summary>The text with spaces in place of what has been taken.</summary>
    public string Rest { get; private set; }

    /// <summary>The header of its column.</summary>
    public string Header => _sheet.HeaderOf(_column);

    /// <summary>The size of the unit that the header names; null if it names none.</summary>
    public double? HeaderUnit(ListUnits units) => _sheet.UnitOf(_column, units);

    /// <summary>Adds a unit that the cell implies to the end of the rest.</summary>
    public void Append(string unit) => Rest += unit;

    /// <summary>Takes out all matches of a pattern.</summary>
    public Match[] TakeAll(Regex pattern)
    {
        if (!pattern.IsMatch(Rest))
            return [];
        Match[] found = [.. pattern.Matches(Rest).Cast<Match>()];
        Rest = pattern.Replace(Rest, match => new string(' ', match.Length));
        return found;
    }

    /// <summary>Takes out all matches of a pattern, and returns whether there was one.</summary>
    public bool Take(Regex pattern) => TakeAll(pattern).Length > 0;

    /// <summary>Takes out all numbers, with their factors and units.</summary>
    public Quantity[] TakeQuantities() =>
    [
        .. TakeAll(Quantities()).Select(found => new Quantity(
            found.Groups["count"].Success ? found.Groups["count"].Captures.Aggregate(1, (all, one) => all * Whole(one.Value)) : null,
            found.Groups["digits"].Value, found.Groups["unit"].Value, found.Index, found.Index + found.Length)),
    ];

    /// <summary>Throws unless only punctuation is left.</summary>
    /// <param name="example">A good cell.</param>
    public void RequireEnd(string example)
    {
        if (Unread().Match(Rest) is { Success: true } word)
            throw Bad($"has an unknown unit or word, `{ScalarNode.Shorten(word.Value)}`; write for example `{example}`");
    }

    /// <summary>The value of a number in the cell.</summary>
    /// <param name="digits">The number as it is written.</param>
    /// <param name="isCoarse">Whether it cannot have three decimals, so that <c>1,250</c> has thousands.</param>
    public double Number(string digits, bool isCoarse = false) => _sheet.Number(_row, _column, digits, isCoarse);

    /// <summary>The size of the unit of a quantity, which may stand in the header.</summary>
    public double UnitOf(Quantity quantity, ListUnits units) =>
        (quantity.Unit.Length > 0 ? units.SizeOf(quantity.Unit) : HeaderUnit(units)) ?? throw Bad(quantity.Unit.Length > 0
            ? $"has an unknown unit; write for example `{units.Example}`"
            : $"has no unit; write for example `{units.Example}`, or name the unit in the header");

    /// <summary>The value of a quantity, without its factor.</summary>
    public double Each(Quantity quantity, ListUnits units) =>
        Number(quantity.Digits) * UnitOf(quantity, units) is <= FigureMax and double value ? value
            : throw Bad($"is too large; write for example `{units.Example}`");

    /// <summary>Reads the rest as one figure; null if it has none, or 0.</summary>
    public double? Figure(ListUnits units)
    {
        Quantity[] found = TakeQuantities();
        RequireEnd(units.Example);
        return found switch
        {
            [] => null,
            [{ Count: null } only] => Each(only, units) is > 0 and double figure ? figure : null,
            _ => throw Bad($"has several figures; write one, for example `{units.Example}`"),
        };
    }

    /// <summary>Reads the rest as a size, which may be followed by its parts, as in <c>64 GB (4 x 16 GB)</c>.</summary>
    /// <param name="example">A good cell.</param>
    /// <param name="isLarge">Whether it is too large to have three decimals of a gigabyte.</param>
    /// <returns>The number of parts, if the cell has one, and the bytes of each; null if there is no size.</returns>
    public (int? Count, double Each)? Size(string example, bool isLarge)
    {
        Quantity[] found = TakeQuantities();
        RequireEnd(example);
        Quantity WithThousands(Quantity size) => isLarge && UnitOf(size, ListUnits.Bytes) < 1e12
            && Numeral.Of(size.Digits) is { OpenMark: { } mark } open ? size with { Digits = open.Plain(Numeral.Other(mark)) } : size;
        (int? Count, double Each)[] sizes = [.. found.Where(size => size is not { Digits: "0", Unit: "" })
            .Select(size => (size.Count, Each(WithThousands(size), ListUnits.Bytes)))];
        return sizes.OrderBy(size => size.Count ?? 0).ToArray() switch
        {
            [] => null,
            [var only] => only,
            // Sellers round the sum, and mix decimal with binary units.
            [(null, var sum), ({ } count, var each)] when Text.Contains('(', StringComparison.Ordinal)
                && Math.Abs((count * each) - sum) <= sum / 10 => (count, each),
            _ => throw Bad($"has several sizes; write one, for example `{example}`"),
        };
    }

    /// <summary>The error of the cell, whose text comes before the predicate.</summary>
    public TableException Bad(string predicate) => _sheet.Bad(_row, _column, predicate);

    /// <summary>Notes how the cell was read, together with other cells of the same topic.</summary>
    public void Note(string topic) => _sheet.Note(topic, _row, _column);

    private static int Whole(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"(?<![\p{L}0-9.])(?:(?<count>[1-9][0-9]?)\s*[x×*]\s*)?(?<digits>" + Digits + ")"
        + @"(?:\s*(?<unit>(?:[kmgt](?:i?b(?:it|yte)?s?|i?bps|be|i|o)?|(?:mega|giga|tera)(?:bit|byte)s?|[mu\u00b5\u03bc]s)"
        + @"(?:\s?/\s?s(?:ec)?)?)(?=x\s*[0-9]|\P{L}|$))?(?:\s*[x×*]\s*(?<count>[1-9][0-9]?)(?![0-9.,]))?", Loosely, TimeoutMs)]
    private static partial Regex Quantities();

    [GeneratedRegex(@"[^\s()\[\],;:/\-\u2013*.@®™]+", RegexOptions.ExplicitCapture, TimeoutMs)]
    private static partial Regex Unread();

    [GeneratedRegex(@"^(?:unavailable|unknown|not (?:available|applicable|supported|specified)|tb[ad]|\?)$", Loosely, TimeoutMs)]
    private static partial Regex Unknown();

    [GeneratedRegex(@"^\p{Sc}?\s*[-\u2212]\s*\p{Sc}?[0-9.]", RegexOptions.ExplicitCapture, TimeoutMs)]
    private static partial Regex Negative();
}
