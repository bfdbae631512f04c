namespace Aurigraph.Scenarios.Tables;

/// <summary>What follows a count or a rate as dashboards show it, such as <c>K</c>, <c>Mil</c> or <c>K req/s</c>.</summary>
/// <param name="Factor">What to multiply the number by. A rate is then per second.</param>
/// <param name="IsRate">Whether it names a time.</param>
internal readonly record struct Amount(double Factor, bool IsRate)
{
    private static readonly (string Name, double Factor)[] Multiples =
    [
        ("", 1), ("k", 1e3), ("thousand", 1e3), ("M", 1e6), ("mil", 1e6), ("mio", 1e6), ("mn", 1e6), ("million", 1e6),
        ("B", 1e9), ("G", 1e9), ("bil", 1e9), ("bn", 1e9), ("billion", 1e9), ("T", 1e12), ("tri", 1e12), ("trillion", 1e12),
    ];

    /// <summary>Reads the text after a number; null if it is something else, such as a size or a time.</summary>
    public static Amount? Of(string unit)
    {
        if (unit.Length == 0)
            return new Amount(1, false);
        string text = string.Concat(unit.Where(c => !char.IsWhiteSpace(c) && c != '.'));
        foreach ((string name, double factor) in Multiples)
        {
            // A small m is a thousandth or a minute, and a B alone is a byte.
            if (!text.StartsWith(name, name is [>= 'A' and <= 'Z'] ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase))
                continue;
            string rest = text[name.Length..].ToLowerInvariant();
            if (name == "B" && rest is "" or ['/', ..])
                return null;
            if (rest.Length == 0)
                return new Amount(factor, false);
            if (SecondsOf(rest) is { } seconds)
                return new Amount(factor / seconds, true);
        }
        return null;
    }

    /// <summary>The time that a rate is per; null if the text is no rate of events.</summary>
    private static double? SecondsOf(string rate) => rate.Split('/') switch
    {
        ["tps" or "rps" or "qps" or "ops" or "cps" or "wps" or "iops"] => 1,
        ["tpm" or "rpm" or "qpm" or "opm" or "cpm" or "wpm"] => 60,
        [var thing, "s" or "sec" or "second"] when IsEvent(thing) => 1,
        [var thing, "m" or "min" or "minute"] when IsEvent(thing) => 60,
        [var thing, "h" or "hr" or "hour"] when IsEvent(thing) => 3_600,
        _ => null,
    };

    private static bool IsEvent(string thing) => (thing is [_, .., 's'] ? thing[..^1] : thing) is "" or "req" or "request" or "op"
        or "operation" or "tx" or "txn" or "transaction" or "c" or "count" or "call" or "query" or "querie" or "rd" or "read" or "wr"
        or "write" or "io" or "msg" or "message" or "evt" or "event" or "rec" or "record" or "row";
}
