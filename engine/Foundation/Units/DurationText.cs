using System.Globalization;

namespace Aurigraph.Units;

/// <summary>The grammar of durations in scenario files, tables and options: a number and its unit, or a sum of those, as in
/// <c>40ms</c>, <c>90min</c>, <c>1.5 hours</c>, <c>1e3s</c> and <c>2d12h</c>. Case does not matter, except that <c>m</c> is a minute and
/// <c>M</c> is not a unit: it means a million in counts, and a month to some readers. A year has 365 days.</summary>
public static class DurationText
{
    /// <summary>Longer durations read as this many nanoseconds, 317 years, which is beyond the range of <see cref="Duration"/>.</summary>
    private const decimal TooLong = 1e19m;

    private const long Second = 1_000_000_000;

    /// <summary>The names of each unit, its symbol first. Micro is written with its sign or with the Greek letter.</summary>
    private static readonly (long Nanoseconds, string[] Names)[] Known =
    [
        (1, ["ns", "nsec", "nsecs", "nanos", "nanosecond", "nanoseconds"]),
        (1_000, ["us", "\u00b5s", "\u03bcs", "usec", "usecs", "\u00b5sec", "\u03bcsec", "micros", "microsecond", "microseconds"]),
        (1_000_000, ["ms", "msec", "msecs", "millis", "millisecond", "milliseconds"]),
        (Second, ["s", "sec", "secs", "second", "seconds"]),
        (60 * Second, ["m", "min", "mins", "minute", "minutes"]),
        (3_600 * Second, ["h", "hr", "hrs", "hour", "hours"]),
        (86_400 * Second, ["d", "day", "days"]),
        (7 * 86_400 * Second, ["w", "week", "weeks"]),
        (365 * 86_400 * Second, ["y", "yr", "yrs", "year", "years"]),
    ];

    /// <summary>The short name of each unit with its length, shortest unit first.</summary>
    public static IEnumerable<(string Name, long Nanoseconds)> Symbols => Known.Select(unit => (unit.Names[0], unit.Nanoseconds));

    /// <summary>All names of units in lower case, with their lengths.</summary>
    public static IEnumerable<(string Name, long Nanoseconds)> Names =>
        Known.SelectMany(unit => unit.Names.Select(name => (name, unit.Nanoseconds)));

    /// <summary>Reads a duration exactly, with fractions of a nanosecond. The caller checks the range.</summary>
    /// <returns>Nanoseconds from 0 to 1e19, which stands for all longer durations; null if the text is not a duration.</returns>
    public static decimal? Nanoseconds(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        ReadOnlySpan<char> rest = text.AsSpan().Trim();
        if (rest is ['+', ..])
            rest = rest[1..];
        decimal sum = 0;
        do
        {
            ReadOnlySpan<char> number = rest[..NumberLength(rest)];
            rest = rest[number.Length..];
            int nextNumber = rest.IndexOfAnyInRange('0', '9');
            ReadOnlySpan<char> name = nextNumber < 0 ? rest : rest[..nextNumber];
            rest = rest[name.Length..];
            if (UnitOf(name.ToString()) is not { } unit || Product(number, unit) is not { } part)
                return null;
            sum = Math.Min(sum + part, TooLong);
        }
        while (!rest.IsEmpty);
        return sum;
    }

    /// <summary>The length of a unit in nanoseconds; null if no unit has this name. White space in the name is ignored.</summary>
    public static long? UnitOf(string name)
    {
        string letters = string.Concat(name.Where(c => !char.IsWhiteSpace(c)));
        if (letters == "M")
            return null;
        foreach ((long nanoseconds, string[] names) in Known)
        {
            if (names.Contains(letters, StringComparer.OrdinalIgnoreCase))
                return nanoseconds;
        }
        return null;
    }

    /// <summary>No unit begins with an <c>e</c>, so that letter always begins an exponent.</summary>
    private static int NumberLength(ReadOnlySpan<char> text)
    {
        for (int i = 0; i < text.Length; i++)
        {
            bool isSignOfExponent = text[i] is '+' or '-' && i > 0 && text[i - 1] is 'e' or 'E';
            if (!char.IsAsciiDigit(text[i]) && text[i] is not ('.' or 'e' or 'E') && !isSignOfExponent)
                return i;
        }
        return text.Length;
    }

    /// <summary>Null if the text is not a number, or so small that it would silently become 0.</summary>
    private static decimal? Product(ReadOnlySpan<char> number, long unit)
    {
        if (!double.TryParse(number, NumberStyles.Float, CultureInfo.InvariantCulture, out double rough))
            return null;
        if (!decimal.TryParse(number, NumberStyles.Float, CultureInfo.InvariantCulture, out decimal exact) || exact > TooLong / unit)
            return TooLong;
        return exact == 0 && rough != 0 ? null : exact * unit;
    }
}
