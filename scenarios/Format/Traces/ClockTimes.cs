using System.Globalization;
using System.Text.RegularExpressions;

namespace Aurigraph.Scenarios.Traces;

/// <summary>Reads dates and times of day in their usual spellings, as ticks of 100 ns.</summary>
internal static partial class ClockTimes
{
    private static readonly Dictionary<string, string> Zones = new(StringComparer.Ordinal)
    {
        ["UTC"] = "Z", ["GMT"] = "Z", ["WET"] = "Z", ["WEST"] = "+01:00", ["BST"] = "+01:00", ["CET"] = "+01:00", ["CEST"] = "+02:00",
        ["EET"] = "+02:00", ["EEST"] = "+03:00", ["IST"] = "+05:30", ["JST"] = "+09:00", ["EST"] = "-05:00", ["EDT"] = "-04:00",
        ["CST"] = "-06:00", ["CDT"] = "-05:00", ["MST"] = "-07:00", ["MDT"] = "-06:00", ["PST"] = "-08:00", ["PDT"] = "-07:00",
    };

    /// <summary>Whether a text is a time without a date.</summary>
    public static bool IsTimeOfDay(string text) => text.Contains(':', StringComparison.Ordinal) && Clock().IsMatch(text);

    /// <summary>Whether a date could have its day or its month first.</summary>
    public static bool HasOpenOrder(string text) => YearLast().Match(text) is { Success: true } date && date.Groups["mark"].Value != ".";

    /// <summary>Whether a time has two parts, which may be hours and minutes, or minutes and seconds.</summary>
    public static bool HasTwoParts(string text) => Clock().Match(text) is { Success: true } clock && !clock.Groups["third"].Success;

    /// <summary>Whether a time of two parts cannot be hours and minutes.</summary>
    public static bool IsMinutes(string text) => Clock().Match(text) is { Success: true } clock && !clock.Groups["third"].Success
        && (clock.Groups["fraction"].Success || int.Parse(clock.Groups["first"].Value, CultureInfo.InvariantCulture) > 24);

    /// <summary>Reads a time without a date; null if the text is none.</summary>
    /// <param name="text">The text.</param>
    /// <param name="isMinutes">Whether two parts are minutes and seconds.</param>
    public static long? TimeOfDay(string text, bool isMinutes)
    {
        if (Clock().Match(text) is not { Success: true } clock)
            return null;
        decimal Part(string name) => clock.Groups[name].Success
            ? decimal.Parse(clock.Groups[name].Value.Replace(',', '.'), CultureInfo.InvariantCulture) : 0;
        decimal first =
            clock.Groups["half"].Success ? (Part("first") % 12) + (clock.Groups["half"].Value is "p" or "P" ? 12 : 0) : Part("first");
        decimal seconds = isMinutes ? (first * 60) + Part("second") : (first * 3600) + (Part("second") * 60) + Part("third");
        return (long)((seconds + Part("fraction")) * TimeSpan.TicksPerSecond);
    }

    /// <summary>Reads a date with an optional time; null if the text is none. Without a zone, it is taken as UTC.</summary>
    /// <param name="text">The text.</param>
    /// <param name="isDayFirst">The order of a date that ends with its year. With points, the day is always first.</param>
    public static long? Date(string text, bool isDayFirst)
    {
        if (text.Length > 100 || !text.AsSpan().ContainsAnyExceptInRange('0', '9') || !HasDate().IsMatch(text))
            return null;
        if (YearLast().Match(text) is { Success: true } date)
        {
            (string first, string second, string year) =
                (date.Groups["first"].Value, date.Groups["second"].Value, date.Groups["year"].Value);
            text = $"{(year.Length == 2 ? "20" : "")}{year}-"
                + (isDayFirst || date.Groups["mark"].Value == "." ? $"{second}-{first}" : $"{first}-{second}") + date.Groups["rest"].Value;
        }
        if (Zone().Match(text) is { Success: true } zone && Zones.TryGetValue(zone.Groups["name"].Value, out string? offset))
            text = text[..zone.Index] + (zone.Groups["offset"].Success ? zone.Groups["offset"].Value : offset);
        if (text.Contains(',', StringComparison.Ordinal))
            text = FractionComma().Replace(text, "${seconds}.${digit}");
        if (text.AsSpan().ContainsAny('/', '@'))
            text = BeforeTime().Replace(text, "${year} ");
        text = text.Replace('\u202f', ' ');
        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out DateTimeOffset read)
            ? read.UtcTicks : null;
    }

    [GeneratedRegex(@"^(?<first>[0-9]{1,3}):(?<second>[0-5]?[0-9])(?::(?<third>[0-5]?[0-9]))?(?<fraction>[.,][0-9]{1,12})?"
        + @"\s*(?:(?<half>[aApP])\.?[mM]\.?|Z|UTC)?$", RegexOptions.NonBacktracking)]
    private static partial Regex Clock();

    [GeneratedRegex("^(?<first>[0-9]{1,2})(?<mark>[-/.])(?<second>[0-9]{1,2})[-/.](?<year>[0-9]{4}|[0-9]{2})(?<rest>[^0-9].*)?$",
        RegexOptions.NonBacktracking)]
    private static partial Regex YearLast();

    // The parser would take today for a date or a year that is left out.
    [GeneratedRegex(@"^[0-9]{1,4}[-/.][0-9]{1,2}[-/.][0-9]{1,4}|\p{L}{3}.*[0-9]{4}|[0-9]{4}.*\p{L}{3}|^[0-9]{1,2}-\p{L}{3}-[0-9]{2}",
        RegexOptions.NonBacktracking)]
    private static partial Regex HasDate();

    [GeneratedRegex("(?<offset> [-+][0-9]{2}:?[0-9]{2})? (?<name>[A-Z]{3,4})$", RegexOptions.NonBacktracking)]
    private static partial Regex Zone();

    [GeneratedRegex("(?<seconds>:[0-9]{2}),(?<digit>[0-9])", RegexOptions.NonBacktracking)]
    private static partial Regex FractionComma();

    // Access logs have a colon there, and Kibana has an at sign.
    [GeneratedRegex("(?<year>/[0-9]{4}):| @ ", RegexOptions.NonBacktracking)]
    private static partial Regex BeforeTime();
}
