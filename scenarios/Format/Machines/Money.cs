using System.Globalization;
using System.Text.RegularExpressions;
using Aurigraph.Capacity.Orders;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Finds currencies and periods in prices and their headers, such as <c>$0.10 hourly</c> or <c>eur_per_month</c>.</summary>
public static partial class Money
{
    private static readonly Dictionary<string, string> Signs = new(StringComparer.Ordinal)
    {
        ["$"] = "USD", ["€"] = "EUR", ["euro"] = "EUR", ["euros"] = "EUR", ["£"] = "GBP", ["¥"] = "JPY", ["₹"] = "INR", ["zł"] = "PLN",
        ["us$"] = "USD", ["c$"] = "CAD", ["ca$"] = "CAD", ["a$"] = "AUD", ["au$"] = "AUD", ["nz$"] = "NZD", ["s$"] = "SGD",
        ["hk$"] = "HKD", ["r$"] = "BRL",
    };

    private static readonly HashSet<string> Codes =
    [
        "aed", "aud", "brl", "cad", "chf", "cny", "czk", "dkk", "eur", "gbp", "hkd", "huf", "idr", "ils", "inr", "jpy", "krw", "mxn", "nok",
        "nzd", "pln", "ron", "sar", "sek", "sgd", "thb", "try", "twd", "uah", "usd", "zar",
    ];

    /// <summary>The words, numbers and currency signs of a text, in lower case.</summary>
    public static string[] WordsOf(string text) => [.. Word().Matches(text).Select(word => word.Value.ToLowerInvariant())];

    /// <summary>How often the period of a word, such as <c>hourly</c>, fits into a month; null if it names none.</summary>
    public static double? TimesAMonth(string word) => word switch
    {
        "h" or "hr" or "hrs" or "hour" or "hours" or "hourly" or "std" or "stunde" or "heure" => Bill.HoursPerMonth,
        "day" or "days" or "daily" => Bill.HoursPerMonth / 24,
        "week" or "weeks" or "weekly" => Bill.HoursPerMonth / 24 / 7,
        "mo" or "mon" or "mth" or "month" or "months" or "monthly" or "monat" or "monatlich" or "mtl" or "mois" or "mensuel" => 1,
        "quarter" or "quarterly" => 1.0 / 3,
        "yr" or "yrs" or "year" or "years" or "yearly" or "annual" or "annually" or "annum" or "jahr" => 1.0 / 12,
        _ => null,
    };

    /// <summary>The words of a header, which may be joined as in <c>pricePerHour</c>.</summary>
    internal static string[] WordsOfHeader(string header) => WordsOf(Joint().Replace(header, " "));

    /// <summary>How often each period among some words fits into a month. A number before one, as in <c>3 years</c>, counts.</summary>
    internal static IEnumerable<double> PeriodsIn(string[] words) => words.Select((word, at) => TimesAMonth(word)
        / (at > 0 && int.TryParse(words[at - 1], CultureInfo.InvariantCulture, out int count) && count > 0 ? count : 1)).OfType<double>();

    /// <summary>The codes of the currencies among some words. A code beside a sign says which currency the sign means.</summary>
    internal static string[] CurrenciesIn(string[] words)
    {
        string[] named = [.. words.Where(word => word is not ("$" or "¥")).Select(CurrencyOf).OfType<string>()];
        bool IsExplained(string sign) => named.Any(code => sign == "$" ? code is [_, _, 'D'] or "MXN" or "BRL" : code == "CNY");
        return [.. named.Concat(words.Where(word => word is "$" or "¥" && !IsExplained(word)).Select(sign => Signs[sign])).Distinct()];
    }

    /// <summary>The code of the currency that a word or a sign names; null if it names none.</summary>
    internal static string? CurrencyOf(string word) => Codes.Contains(word) ? word.ToUpperInvariant() : Signs.GetValueOrDefault(word);

    /// <summary>Whether a word may stand beside the number of a price.</summary>
    internal static bool IsOfPrice(string word) => word is "per" or "pro" or "par" or "a" or "an" or "for" or "every" or "in" or "us"
        || CurrencyOf(word) is not null || TimesAMonth(word) is not null;

    [GeneratedRegex(@"\b(?i:us|ca?|au?|nz|s|hk|r)\$|\p{L}+|[0-9]+|\p{Sc}", RegexOptions.CultureInvariant, Phrase.TimeoutMs)]
    private static partial Regex Word();

    [GeneratedRegex(@"(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu}{3})(?=\p{Lu}\p{Ll})", RegexOptions.ExplicitCapture, Phrase.TimeoutMs)]
    private static partial Regex Joint();
}
