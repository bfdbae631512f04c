using System.Text.RegularExpressions;
using Aurigraph.Capacity.Orders;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Finds currencies and periods in prices and their headers, such as <c>$0.10 hourly</c> or <c>eur_per_month</c>.</summary>
public static partial class Money
{
    private static readonly Dictionary<string, string> Signs = new(StringComparer.Ordinal)
    {
        ["$"] = "USD", ["€"] = "EUR", ["euro"] = "EUR", ["£"] = "GBP", ["¥"] = "JPY", ["₹"] = "INR",
    };

    private static readonly HashSet<string> Codes =
    [
        "aed", "aud", "brl", "cad", "chf", "cny", "czk", "dkk", "eur", "gbp", "hkd", "huf", "idr", "ils", "inr", "jpy", "krw", "mxn", "nok",
        "nzd", "pln", "ron", "sar", "sek", "sgd", "thb", "try", "twd", "uah", "usd", "zar",
    ];

    /// <summary>The words and currency signs of a text, in lower case.</summary>
    public static string[] WordsOf(string text) => [.. Word().Matches(text).Select(word => word.Value.ToLowerInvariant())];

    /// <summary>How often the period of a word, such as <c>hourly</c>, fits into a month; null if it names none.</summary>
    public static double? TimesAMonth(string word) => word switch
    {
        "h" or "hr" or "hour" or "hourly" => Bill.HoursPerMonth,
        "day" or "daily" => Bill.HoursPerMonth / 24,
        "mo" or "month" or "monthly" => 1,
        "yr" or "year" or "yearly" or "annually" => 1.0 / 12,
        _ => null,
    };

    /// <summary>The code of the currency that a text names; null if it names none. A code beside a sign says which one that is.</summary>
    internal static string? CurrencyIn(string text) => WordsOf(text).FirstOrDefault(Codes.Contains)?.ToUpperInvariant()
        ?? WordsOf(text).Select(Signs.GetValueOrDefault).FirstOrDefault(code => code is not null);

    /// <summary>Whether a word may stand beside the number of a price.</summary>
    internal static bool IsOfPrice(string word) => word is "per" or "a" or "us" || CurrencyIn(word) is not null || TimesAMonth(word) > 0;

    /// <summary>A cell without the words of a price.</summary>
    internal static Cell Bare(Cell cell) =>
        cell with { Text = Word().Replace(cell.Text, w => IsOfPrice(w.Value.ToLowerInvariant()) ? "" : w.Value).Replace('/', ' ').Trim() };

    [GeneratedRegex(@"\p{L}+|[0-9]+|\p{Sc}", RegexOptions.NonBacktracking)]
    private static partial Regex Word();
}
