using System.Globalization;
using System.Text.RegularExpressions;

namespace Aurigraph.Scenarios.Tables;

/// <summary>The number at the start of a cell as it is written, and the unit after it.</summary>
internal readonly partial record struct Numeral
{
    private string Digits { get; init; }

    /// <summary>What follows the number; empty if nothing does.</summary>
    public string Unit { get; private init; }

    /// <summary>The decimal mark that the number proves; null if it proves none.</summary>
    public char? DecimalMark { get; private init; }

    /// <summary>The mark of a number such as <c>8,100</c>, where it may set off decimals or thousands; null for other numbers.</summary>
    public char? OpenMark { get; private init; }

    /// <summary>Whether its last digit is 0.</summary>
    public bool EndsWithZero => Digits[^1] == '0';

    /// <summary>Splits a text; null if it does not begin with a number, or if its groups of digits are no thousands.</summary>
    public static Numeral? Of(string text)
    {
        if (text.Length > 0 && !text.AsSpan().ContainsAnyExceptInRange('0', '9'))
            return new Numeral { Digits = text, Unit = "" };
        if (text is "" or { Length: > 100 } || char.IsLetter(text[0])
            || Parts().Match(text.Replace('\u2212', '-')) is not { Success: true } parts)
            return null;
        string written = parts.Groups["digits"].Value, exponent = parts.Groups["exponent"].Value;
        string digits = string.Concat(written.Where(c => char.IsAsciiDigit(c) || c is '.' or ','));
        (bool isPointed, bool isCommaed) = (WithPoint().IsMatch(written), WithComma().IsMatch(written));
        if (!isPointed && !isCommaed)
            return null;
        int at = digits.AsSpan().IndexOfAny('.', ',');
        char? mark = at < 0 ? null : digits[at];
        bool isOpen = isPointed && isCommaed && exponent.Length == 0;
        return new Numeral
        {
            Digits = parts.Groups["sign"].Value + digits + exponent,
            Unit = parts.Groups["unit"].Value,
            OpenMark = isOpen ? mark : null,
            DecimalMark = isOpen || mark is null ? null : isPointed && isCommaed ? mark : isPointed ? '.' : ',',
        };
    }

    /// <summary>The mark that is not this one.</summary>
    public static char Other(char mark) => mark == '.' ? ',' : '.';

    /// <summary>The number with a decimal point and no other marks.</summary>
    /// <param name="decimalMark">The decimal mark, if the number itself leaves it open.</param>
    public string Plain(char decimalMark) => DecimalMark is null && OpenMark is null ? Digits
        : Digits.Replace(Other(DecimalMark ?? decimalMark) == '.' ? "." : ",", "", StringComparison.Ordinal).Replace(',', '.');

    /// <summary>The value; infinite if it is too large.</summary>
    public double Value(char decimalMark) => double.Parse(Plain(decimalMark), NumberStyles.Float, CultureInfo.InvariantCulture);

    /// <summary>The value with its multiple, if it has one such as <c>K</c>.</summary>
    public double Size(char decimalMark) => Value(decimalMark) * (Amount.Of(Unit)?.Factor ?? 1);

    [GeneratedRegex(
        @"^(?<sign>[-+]?)(?<digits>[.,]?[0-9]+(?:[.,'\u2019\s][0-9]+)*\.?)(?<exponent>[eE][-+]?[0-9]+)?\s*(?<unit>[\p{L}%/€].*)?$",
        RegexOptions.NonBacktracking)]
    private static partial Regex Parts();

    // Groups have three digits; in India, all but the last have two.
    [GeneratedRegex(@"^(?:[0-9]*|[1-9][0-9]{0,2}(?:[,'\u2019\s][0-9]{3})+|[1-9][0-9]?(?:,[0-9]{2})+,[0-9]{3})(?:\.[0-9]*)?$",
        RegexOptions.NonBacktracking)]
    private static partial Regex WithPoint();

    [GeneratedRegex(@"^(?:[0-9]*|[1-9][0-9]{0,2}(?:[.'\u2019\s][0-9]{3})+)(?:,[0-9]+)?$", RegexOptions.NonBacktracking)]
    private static partial Regex WithComma();
}
