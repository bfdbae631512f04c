using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>The units of one kind of quantity, and the syntax of its values: digits, an optional decimal point with digits, and a
/// unit. Durations have the wider syntax of <see cref="DurationText"/>.</summary>
internal sealed class Unit
{
    /// <summary>Most digits after the decimal point.</summary>
    public const int MaxFraction = 20;

    private const decimal ValueMax = 1e18m;

    private readonly (string Suffix, decimal Factor)[] _units;

    private Unit(string noun, string example, bool whole, string finest, params (string Suffix, decimal Factor)[] units)
    {
        (Noun, Example, IsWhole, Finest, _units) = (noun, example, whole, finest, units);
    }

    /// <summary>A duration in whole nanoseconds.</summary>
    public static Unit Time { get; } = OfDurations("40ms", whole: true, largestWritten: "h");

    /// <summary>A duration in nanoseconds, with fractions.</summary>
    public static Unit Cost { get; } = OfDurations("5us", whole: false, largestWritten: "s");

    /// <summary>A size in bytes.</summary>
    public static Unit Size { get; } = new("a size", "384MB", true, "a byte",
        ("B", 1), ("KB", 1_000), ("MB", 1_000_000), ("GB", 1_000_000_000), ("TB", 1_000_000_000_000),
        ("KiB", 1L << 10), ("MiB", 1L << 20), ("GiB", 1L << 30), ("TiB", 1L << 40));

    /// <summary>A network bandwidth in bits per second.</summary>
    public static Unit NetworkBandwidth { get; } = new("a network bandwidth in bits", "10Gbps", false, "",
        ("bps", 1), ("Kbps", 1_000), ("Mbps", 1_000_000), ("Gbps", 1_000_000_000), ("Tbps", 1_000_000_000_000));

    /// <summary>A disk bandwidth in bytes per second.</summary>
    public static Unit DiskBandwidth { get; } = new("a disk bandwidth in bytes", "500MB/s", false, "",
        ("B/s", 1), ("KB/s", 1_000), ("MB/s", 1_000_000), ("GB/s", 1_000_000_000), ("TB/s", 1_000_000_000_000),
        ("KiB/s", 1L << 10), ("MiB/s", 1L << 20), ("GiB/s", 1L << 30));

    /// <summary>A rate per second.</summary>
    public static Unit Rate { get; } = new("a rate", "200K/s", false, "", ("/s", 1), ("K/s", 1_000), ("M/s", 1_000_000),
        ("G/s", 1_000_000_000));

    /// <summary>A count, with an optional suffix such as <c>K</c>.</summary>
    public static Unit Count { get; } = new("a count", "100K", true, "one", ("", 1), ("K", 1_000), ("M", 1_000_000), ("G", 1_000_000_000));

    /// <summary>A whole number without a suffix.</summary>
    public static Unit Integer { get; } = new("a whole number", "4", true, "one", ("", 1));

    /// <summary>A number without a suffix.</summary>
    public static Unit Number { get; } = new("a number", "1.5", false, "", ("", 1));

    /// <summary>A ratio as a number or a percentage.</summary>
    public static Unit Ratio { get; } = new("a ratio", "0.001", false, "", ("", 1), ("%", 0.01m));

    /// <summary>A rate in a threshold; <c>/s</c> is optional.</summary>
    public static Unit LooseRate { get; } = new("a rate", "900K", false, "",
        ("", 1), ("K", 1_000), ("M", 1_000_000), ("G", 1_000_000_000), ("/s", 1), ("K/s", 1_000), ("M/s", 1_000_000),
        ("G/s", 1_000_000_000));

    /// <summary>A count in a threshold. It may be a fraction, because metrics include means.</summary>
    public static Unit LooseCount { get; } = new("a count", "100K", false, "", ("", 1), ("K", 1_000), ("M", 1_000_000),
        ("G", 1_000_000_000));

    private static IEnumerable<Unit> Kinds => [Time, Size, NetworkBandwidth, DiskBandwidth, Rate];

    /// <summary>Name with its article, such as "a duration".</summary>
    public string Noun { get; }

    /// <summary>Example of a valid value.</summary>
    public string Example { get; }

    /// <summary>Whether values must be whole numbers of the base unit.</summary>
    public bool IsWhole { get; }

    private string Finest { get; }

    private bool IsDuration { get; init; }

    /// <summary>The factor of the largest unit that <see cref="Format"/> uses.</summary>
    private decimal FactorWrittenMax { get; init; } = decimal.MaxValue;

    /// <summary>Description for messages, such as "a duration such as `40ms`".</summary>
    public string Expected => $"{Noun} such as `{Example}`";

    /// <summary>Whether numbers without a unit are valid.</summary>
    public bool TakesBareNumbers => _units[0].Suffix.Length == 0;

    /// <summary>A regular expression for values, for the JSON Schema. Of durations, it has only the short spellings.</summary>
    public string Pattern
    {
        get
        {
            const string number = @"[0-9]+(\.[0-9]+)?";
            string units = string.Join("|", _units.Select(u => u.Suffix));
            if (IsDuration)
                return $"^({number}({units}|min))+$";
            return units.Length == 0 ? $"^{number}$" : $"^{number}({units})$";
        }
    }

    /// <summary>Reads a value and converts it to the base unit.</summary>
    /// <returns>Null on success, otherwise the error.</returns>
    public string? Parse(string text, out decimal value)
    {
        value = 0;
        if (IsDuration && DurationText.Nanoseconds(text) is { } nanoseconds)
            return Checked(text, nanoseconds, out value);
        if (text.Length > 1 && text[0] == '-' && (char.IsAsciiDigit(text[1]) || text[1] == '.'))
            return $"`{ScalarNode(text)}` is negative; {Expected} was expected";
        if (text.Trim().TrimStart('+', '-').ToLowerInvariant() is ".inf" or "inf" or "infinity" or ".nan" or "nan")
            return $"`{ScalarNode(text)}` is not a finite number; {Expected} was expected";
        int length = NumberLength(text);
        if (length == 0)
            return $"`{ScalarNode(text)}` is not {Noun}; {Expected} was expected";
        string number = text[..length];
        string suffix = text[length..];
        if (Factor(suffix) is not { } factor)
            return UnitError(text, number, suffix);
        int point = number.IndexOf('.', StringComparison.Ordinal);
        if (point >= 0 && number.Length - point - 1 > MaxFraction)
            return $"`{ScalarNode(text)}` has more than {MaxFraction} digits after the decimal point";
        if (!decimal.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out decimal parsed)
            || parsed > ValueMax / factor)
            return $"`{ScalarNode(text)}` is too large";
        return Checked(text, parsed * factor, out value);
    }

    /// <summary>The shortest text that represents exactly this value.</summary>
    public string Format(decimal value)
    {
        string best = Text(value) + _units[0].Suffix;
        foreach ((string suffix, decimal factor) in _units)
        {
            if (value == 0 || factor <= 1 || factor > FactorWrittenMax)
                continue;
            decimal number = value / factor;
            string text = Text(number) + suffix;
            bool isBetter = text.Length < best.Length || (text.Length == best.Length && number >= 1);
            if (isBetter && number * factor == value && Parse(text, out decimal again) is null && again == value)
                best = text;
        }
        return best;
    }

    /// <summary>The decimal that represents exactly this number.</summary>
    public static decimal Exact(double number) =>
        decimal.Parse(number.ToString("R", CultureInfo.InvariantCulture), NumberStyles.Float, CultureInfo.InvariantCulture);

    /// <summary>The floating-point number nearest to a decimal.</summary>
    public static double Nearest(decimal value) => double.Parse(Text(value), CultureInfo.InvariantCulture);

    /// <summary>Days, weeks and years are read but not written, because nodes of 0.2.0 must read resolved scenarios.</summary>
    private static Unit OfDurations(string example, bool whole, string largestWritten) =>
        new("a duration", example, whole, "a nanosecond", [.. DurationText.Symbols.Select(u => (u.Name, (decimal)u.Nanoseconds))])
        {
            IsDuration = true,
            FactorWrittenMax = DurationText.UnitOf(largestWritten)!.Value,
        };

    /// <summary>All digits, without zeros at the end of the fraction.</summary>
    private static string Text(decimal value)
    {
        string text = value.ToString(CultureInfo.InvariantCulture);
        return value.Scale == 0 ? text : text.TrimEnd('0').TrimEnd('.');
    }

    private static string ScalarNode(string text) => Yaml.ScalarNode.Shorten(text);

    /// <summary>Length of the number at the start of the text; 0 if there is none.</summary>
    private static int NumberLength(string text)
    {
        int i = 0;
        while (i < text.Length && char.IsAsciiDigit(text[i]))
            i++;
        if (i == 0)
            return 0;
        if (i + 1 < text.Length && text[i] == '.' && char.IsAsciiDigit(text[i + 1]))
        {
            i++;
            while (i < text.Length && char.IsAsciiDigit(text[i]))
                i++;
        }
        return i;
    }

    private string? Checked(string text, decimal read, out decimal value)
    {
        value = 0;
        if (read > ValueMax)
            return $"`{ScalarNode(text)}` is too large";
        if (IsWhole && read != decimal.Truncate(read))
            return Finest == "one" ? $"`{ScalarNode(text)}` is not a whole number" : $"`{ScalarNode(text)}` is finer than {Finest}";
        value = read;
        return null;
    }

    private decimal? Factor(string suffix)
    {
        if (IsDuration)
            return DurationText.UnitOf(suffix);
        foreach ((string name, decimal factor) in _units)
        {
            if (name == suffix)
                return factor;
        }
        return null;
    }

    private string UnitError(string text, string number, string suffix)
    {
        string shown = ScalarNode(text);
        string units = NearestName.List(_units.Select(u => u.Suffix).Where(s => s.Length > 0));
        if (suffix.Length == 0)
            return $"`{shown}` has no unit; {Expected} was expected (units: {units})";
        if (suffix.Length > 1 && suffix[0] == ' ' && Factor(suffix.Trim()) is not null)
            return $"`{shown}` has a space before its unit; write `{number}{suffix.Trim()}`";
        if (Spelled(suffix) is { } spelled)
            return $"`{ScalarNode(suffix.Trim())}` in `{shown}` is not a unit of {Noun}; the units are {units}; "
                + $"did you mean `{number}{spelled}`?";
        if (suffix.Length > 1 && suffix[0] is 'e' or 'E' && suffix[1..].TrimStart('+', '-') is [>= '0' and <= '9', ..])
            return $"`{shown}` has an exponent; write the number out, as in `{Example}`";
        if (_units is [{ Suffix: "" }])
            return $"`{shown}` is not {Noun}; {Expected} was expected";
        foreach (Unit other in Kinds)
        {
            if (other.Noun != Noun && (other.Factor(suffix) is not null || (suffix.Length > 3 && other.Spelled(suffix) is not null)))
                return $"`{shown}` is {other.Noun}; {Expected} was expected{Converted(other, text)}";
        }
        string? near = Near(suffix.Trim());
        string hint = near is null ? "" : $"; did you mean `{number}{near}`?";
        return $"`{ScalarNode(suffix)}` in `{shown}` is not a unit of {Noun}; the units are {units}{hint}";
    }

    /// <summary>A value with its unit as this grammar has it, if the text has another usual spelling of that unit.</summary>
    public string Respelled(string text) =>
        NumberLength(text) is > 0 and var length && Spelled(text[length..]) is { } unit ? text[..length] + unit : text;

    /// <summary>The unit that a suffix certainly means; null if there is none.</summary>
    private string? Spelled(string suffix) => Factor(suffix.Trim()) is not null ? suffix.Trim()
        : UnitSpelling.Of(suffix) is { } unit && Factor(unit) is not null ? unit : null;

    /// <summary>The unit that was probably meant: in another case, or abbreviated.</summary>
    private string? Near(string suffix)
    {
        string[] suffixes = [.. _units.Select(u => u.Suffix).Where(s => s.Length > 0)];
        return suffixes.FirstOrDefault(s => s.Equals(suffix, StringComparison.OrdinalIgnoreCase))
            ?? (suffix.Length == 0 ? null : suffixes.FirstOrDefault(s => s.StartsWith(suffix, StringComparison.OrdinalIgnoreCase)));
    }

    /// <summary>Converts a disk bandwidth to a network bandwidth, or the reverse, for the message.</summary>
    private string Converted(Unit other, string text)
    {
        if (other.Parse(other.Respelled(text), out decimal value) is not null)
            return "";
        if (this == NetworkBandwidth && other == DiskBandwidth)
            return $"; `{text}` is `{Format(value * 8)}`";
        if (this == DiskBandwidth && other == NetworkBandwidth)
            return $"; `{text}` is `{Format(value / 8)}`";
        return "";
    }
}
