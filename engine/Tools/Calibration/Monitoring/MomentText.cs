using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Units;

namespace Aurigraph.Calibration.Monitoring;

/// <summary>Reads and writes points in time, which are seconds since 1970.</summary>
internal static partial class MomentText
{
    /// <summary>The latest time that is taken for one: in the year 5138. Larger numbers are milliseconds.</summary>
    public const double Latest = 1e11;

    /// <summary>Smaller numbers are more likely a duration without its unit than a time before 1973.</summary>
    private const double Earliest = 1e8;

    /// <summary>Reads RFC 3339, Unix time in seconds or milliseconds, <c>now</c> or a duration before now; null for null.</summary>
    /// <exception cref="MonitoringException">The text is none of these.</exception>
    public static double? Read(string option, string? text, double now)
    {
        if (text is null)
            return null;
        string plain = text.Trim();
        double time = double.NaN;
        if (plain == "now")
            time = now;
        else if (double.TryParse(plain, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out double number))
            time = number > Latest ? number / 1e3 : number;
        else if (SecondsAgo(plain) is { } seconds)
            time = now - seconds;
        else if (Zoned().IsMatch(plain) && DateTimeOffset.TryParse(plain, CultureInfo.InvariantCulture, out DateTimeOffset stated))
            time = stated.ToUnixTimeMilliseconds() / 1e3;
        return time is >= Earliest and <= Latest ? time : throw new MonitoringException(
            $"{option}: `{PrintableText.Short(PrintableText.Of(text), 60)}` is not a time. Write one with its zone, such as "
            + "`2026-03-01T08:00:00Z`, or Unix time, or a duration before now, such as `48h`.");
    }

    /// <summary>The time as RFC 3339, in UTC.</summary>
    public static string Of(double time) => Moment(time).ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture);

    /// <summary>The time, to the millisecond.</summary>
    public static DateTimeOffset Moment(double time) => DateTimeOffset.FromUnixTimeMilliseconds((long)Math.Round(time * 1e3));

    /// <summary>Reads <c>48h</c>, <c>-48h</c> or <c>now-48h</c>. With a plus sign, the user cannot have meant the past.</summary>
    private static double? SecondsAgo(string text)
    {
        string duration = text.Split('-', 2) is ["" or "now", var rest] ? rest : text;
        return duration.StartsWith('+') ? null : (double?)DurationText.Nanoseconds(duration) / 1e9;
    }

    [GeneratedRegex(@"^\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:?\d\d)$", RegexOptions.IgnoreCase, Timeout.Infinite)]
    private static partial Regex Zoned();
}
