using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>Reads the prices of a list. Their currency and period may stand in the cell, in its header, or in columns of their own. Every
/// reader throws a <see cref="TableException"/> for a bad cell.</summary>
/// <param name="sheet">The list.</param>
/// <param name="currencies">The column of currencies.</param>
/// <param name="periods">The column of periods.</param>
internal sealed partial class PriceCells(Sheet sheet, int currencies, int periods)
{
    private const double PriceMax = 1e12;

    /// <summary>The names of a column of prices, without currency and period. Those in one group are equally good.</summary>
    private static readonly string[][] Names =
    [
        ["ondemand", "linuxondemand", "ondemandlinux", "linux", "payasyougo", "payg", "linuxpayasyougo", "ondemandlist"],
        ["", "unit", "list", "retail", "net", "netto", "recurring", "mrc", "rent", "max", "cap"],
    ];

    /// <summary>The first cell with each currency that was read.</summary>
    public OrderedDictionary<string, (Row Row, int Column)> Currencies { get; } = new(StringComparer.Ordinal);

    /// <summary>The unused columns that may hold the price of a machine, the best first. A monthly price is better than an hourly one,
    /// because the machine runs all month.</summary>
    public static IEnumerable<int> Columns(Sheet sheet) =>
        from column in sheet.Unused
        let words = Money.WordsOfHeader(Tax().Replace(sheet.HeaderOf(column), " "))
        let name = string.Concat(words.Where((word, at) => !Money.IsOfPrice(word) && !IsPriceWord(word) && !IsCountOfPeriods(words, at)))
        let rank = Array.FindIndex(Names, names => names.Contains(name))
        where rank >= 0 && sheet.HasFigures(column) && (SaysPrice(sheet.HeaderOf(column)) || HasCurrency(sheet, column))
        orderby rank, Money.PeriodsIn(words).Contains(1) descending, words.Any(IsPriceWord) descending
        select column;

    /// <summary>Whether a header alone says that its column has prices. A column named <c>Year</c> does not.</summary>
    public static bool SaysPrice(string header) => Money.WordsOfHeader(header) is var words && words.Any(word =>
        IsPriceWord(word) || word is "demand" or "mrc" || Money.CurrencyOf(word) is not null
        || (Money.TimesAMonth(word) is not null && (word.EndsWith("ly", StringComparison.Ordinal) || words[0] == "per")));

    /// <summary>Whether a cell of a column names a period.</summary>
    public static bool HasPeriod(Sheet sheet, int column) => WordsOf(sheet, column).Any(word => Money.TimesAMonth(word) is not null);

    /// <summary>What no price of a column says: its <c>currency</c>, its <c>period</c>, both or neither.</summary>
    public IEnumerable<string> Lacks(int column)
    {
        string[] header = Money.WordsOfHeader(sheet.HeaderOf(column));
        // Words that are not understood may be what seems to lack. The errors of their cells say more.
        if (sheet.Rows.Where(row => MachineRows.HasPrice(row[column]))
            .All(row => Money.WordsOf(row[column].Text).Any(word => char.IsLetter(word[0]) && !Money.IsOfPrice(word)
                && !IsFiller(word))))
            yield break;
        if (currencies < 0 && Money.CurrenciesIn(header).Length == 0 && !HasCurrency(sheet, column))
            yield return "currency";
        if (periods < 0 && !Money.PeriodsIn(header).Any() && !HasPeriod(sheet, column))
            yield return "period";
    }

    /// <summary>A whole unit for a message, such as <c>USD/hour</c>, which agrees with what a column does say.</summary>
    public string LikelyUnit(int column)
    {
        int[] all = [column, currencies, periods];
        string[] words = [.. Money.WordsOfHeader(sheet.HeaderOf(column)), .. all.SelectMany(one => WordsOf(sheet, one))];
        return $"{Money.CurrenciesIn(words).FirstOrDefault("USD")}/{words.FirstOrDefault(word => Money.TimesAMonth(word) > 0, "hour")}";
    }

    /// <summary>A price for whatever its header says; null for an empty cell.</summary>
    public double? Amount(Row row, int column)
    {
        var phrase = new Phrase(sheet, row, column);
        if (phrase.Text.Length == 0)
            return null;
        if (Split(phrase) is not [var only])
            throw phrase.Bad("is no price; write one such as `0.25 USD`");
        if (only.Periods.Except(Money.PeriodsIn(Money.WordsOfHeader(phrase.Header))).Any())
            throw phrase.Bad("has another period than its header; write the price for the period of the header");
        _ = CurrencyOf(phrase, row, column);
        return Value(phrase, only, isCoarse: false);
    }

    /// <summary>The price of a machine, from a cell with a digit.</summary>
    public ListedPrice Read(Row row, int column)
    {
        var phrase = new Phrase(sheet, row, column);
        Part[] all = Split(phrase), running = [.. all.Where((part, at) => at == 0 || !part.IsOnce)];
        if (all.Length == 0 || all[0].IsOnce)
            throw phrase.Bad("is no price; write for example `0.25 USD/hour` or `180 EUR/month`");
        Part chosen = running.Length == 1 ? running[0] : MonthlyOf(phrase, running);
        IEnumerable<double> ofHeader = running.Length == 1 ? Money.PeriodsIn(Money.WordsOfHeader(phrase.Header)) : [];
        if (chosen.Periods.Concat(ofHeader).Concat(StatedPeriod(row)).Distinct().ToList() is not [var times])
            throw phrase.Bad("needs one period; write `hour` or `month` in the cell, in the header, or in a column `per`");
        if (running.Length < all.Length)
            phrase.Note("fees that are paid once are not in the bill");
        return new ListedPrice(Value(phrase, chosen, isCoarse: times <= 1), times, CurrencyOf(phrase, row, column));
    }

    private static bool IsPriceWord(string word) => word is "price" or "prices" or "pricing" or "cost" or "costs" or "rate" or "fee"
        or "preis" or "kosten" or "prix" or "tarif" or "precio";

    private static bool IsFiller(string word) => word is "or" or "max" or "net" or "netto" or "server" or "instance" or "machine";

    private static bool IsCountOfPeriods(string[] words, int at) =>
        char.IsAsciiDigit(words[at][0]) && at + 1 < words.Length && Money.TimesAMonth(words[at + 1]) is not null;

    private static bool HasCurrency(Sheet sheet, int column) => WordsOf(sheet, column).Any(word => Money.CurrencyOf(word) is not null);

    private static IEnumerable<string> WordsOf(Sheet sheet, int column) =>
        sheet.Rows.Select(row => row[column].Text).Distinct().Take(MachineSelection.RowsMax).SelectMany(Money.WordsOf);

    private static double Value(Phrase phrase, Part part, bool isCoarse) =>
        phrase.Number(part.Digits, isCoarse) is <= PriceMax and double amount ? amount : throw phrase.Bad("is too large for a price");

    /// <summary>Of the same price by the hour and by the month, the monthly one is charged.</summary>
    private static Part MonthlyOf(Phrase phrase, Part[] parts)
    {
        if (phrase.Text.Contains('+', StringComparison.Ordinal) || parts.Any(part => part.Periods.Length != 1)
            || parts.Where(part => part.Periods is [1]).ToArray() is not [var monthly])
            throw phrase.Bad("has several prices; write one, for example `180 EUR/month`");
        phrase.Note("where a cell has several prices, the monthly one is used");
        return monthly;
    }

    /// <summary>Splits a cell before each amount. The words up to the next amount belong to it.</summary>
    private static Part[] Split(Phrase phrase)
    {
        if (phrase.Take(Tax()))
            phrase.Note("taxes are neither added to prices nor taken off");
        if (phrase.Take(Lowest()))
            phrase.Note("a price with `from` is taken to be the price of the listed figures");
        string text = phrase.Rest;
        Match[] counts = phrase.TakeAll(CountOfPeriods()), amounts = phrase.TakeAll(Amounts());
        _ = phrase.Take(Once());
        if (Money.WordsOf(phrase.Rest).Any(word => !Money.IsOfPrice(word) && !IsFiller(word))
            || Odd().IsMatch(phrase.Rest)
            || counts.Any(count => Money.TimesAMonth(count.Groups["period"].Value.ToLowerInvariant()) is null))
            throw phrase.Bad("is no price; write for example `0.25 USD/hour` or `180 EUR/month`");
        return
        [
            .. amounts.Select((amount, at) =>
            {
                int end = at + 1 < amounts.Length ? amounts[at + 1].Index : text.Length;
                string words = $"{(at == 0 ? text[..amount.Index] : "")} ; {text[(amount.Index + amount.Length)..end]}";
                return new Part(amount.Value, [.. Money.PeriodsIn(Money.WordsOf(words))], Once().IsMatch(words));
            }),
        ];
    }

    [GeneratedRegex(@"\b(?:(?:ex|exc|excl|excluding|inc|incl|including|plus|without|zzgl|inkl|exkl)\.?\s*|\+\s*)?(?:[0-9]{1,2}\s?%\s*)?"
        + @"(?:vat|tax|taxes|mwst|ht|ttc)\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Tax();

    [GeneratedRegex(@"^(?:from|starting (?:at|from)|starts at|ab|à partir de)\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Lowest();

    [GeneratedRegex(@"(?<=(?:\S/|\bper|\bfor|\bevery)\s*|/\s*(?=1\s|[0-9]+[\s-]*(?:years?|months|yrs?|hours)\b))"
        + @"[0-9]{1,3}(?=[\s-]*(?<period>\p{L}+))", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex CountOfPeriods();

    [GeneratedRegex(Phrase.Digits, Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Amounts();

    [GeneratedRegex(@"\b(?:set-?up|installation|one-(?:time|off)|once|einmalig)(?:\s+fees?)?\b", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Once();

    [GeneratedRegex(@"[^\p{L}\p{Sc}\s()/,.;:*+|\-\u2013]", RegexOptions.ExplicitCapture, Phrase.TimeoutMs)]
    private static partial Regex Odd();

    private IEnumerable<double> StatedPeriod(Row row)
    {
        string[] words = row[periods].IsMissing ? [] : Money.WordsOf(row[periods].Text);
        return words.Where((word, at) => !Money.IsOfPrice(word) && !IsCountOfPeriods(words, at)).Any() || words is ["0", ..]
            || words.Count(word => char.IsAsciiDigit(word[0])) > 1
            ? throw sheet.Bad(row, periods, "is no period; write for example `hour`, `month` or `3 years`") : Money.PeriodsIn(words);
    }

    private string CurrencyOf(Phrase phrase, Row row, int column)
    {
        string stated = row[currencies].IsMissing ? "" : row[currencies].Text;
        string[] named = Money.CurrenciesIn([.. Money.WordsOf($"{stated} ; {row[periods].Text} ; {phrase.Text}"),
            .. Money.WordsOfHeader(phrase.Header)]);
        // A column of currencies may have any code.
        if (stated.Length == 3 && stated.All(char.IsAsciiLetter))
            named = [.. named.Union([stated.ToUpperInvariant()])];
        else if (stated.Length > 0 && Money.CurrenciesIn(Money.WordsOf(stated)).Length == 0)
            throw sheet.Bad(row, currencies, "is no currency; write a code such as `EUR`");
        if (named is not [var currency])
        {
            throw phrase.Bad(named.Length == 0 ? "has no currency; name it in the cell, in the header, or in a column `currency`"
                : $"is in {string.Join(" and in ", named)}; name one currency");
        }
        Currencies.TryAdd(currency, (row, column));
        return currency;
    }

    /// <summary>An amount in a cell, how often its periods fit into a month, and whether it is paid only once.</summary>
    private sealed record Part(string Digits, double[] Periods, bool IsOnce);
}

/// <summary>A price as a list states it.</summary>
/// <param name="Amount">The price for one period; not negative.</param>
/// <param name="TimesAMonth">How often that period fits into a month.</param>
/// <param name="Currency">Its code, such as USD.</param>
internal readonly record struct ListedPrice(double Amount, double TimesAMonth, string Currency)
{
    /// <summary>The price for a month.</summary>
    public double Monthly => Amount * TimesAMonth;
}
