using System.Text.RegularExpressions;

namespace Aurigraph.Scenarios.Mappings;

/// <summary>The units of queries, and what the text of a query tells about its values.</summary>
internal static partial class QueryUnits
{
    public const string Count = "count", Flag = "flag";

    public static readonly string[] Times = ["seconds", "milliseconds", "microseconds", "nanoseconds"];
    public static readonly string[] Sizes = ["bytes", "KB", "MB", "GB", "KiB", "MiB", "GiB"];

    /// <summary>What turns a value in a unit into seconds, bytes or a plain number.</summary>
    public static double Factor(string unit) => unit switch
    {
        "milliseconds" => 1e-3,
        "microseconds" => 1e-6,
        "nanoseconds" => 1e-9,
        "KB" => 1e3,
        "MB" => 1e6,
        "GB" => 1e9,
        "KiB" => 1 << 10,
        "MiB" => 1 << 20,
        "GiB" => 1 << 30,
        _ => 1,
    };

    /// <summary>The unit in the name of the first metric of a query; null if it has none, or if the query converts it.</summary>
    public static string? Named(string query)
    {
        string bare = Bare(query);
        if (bare.AsSpan().ContainsAny('*', '/') || Rate().IsMatch(bare))
            return null;
        string[] words = Metric().Match(bare).Value.Split('_', ':');
        return words[^1] is "count" or "bucket" ? Count : words.Skip(1).Select(word => word switch
        {
            "ms" or "millis" => "milliseconds",
            "micros" => "microseconds",
            "ns" or "nanos" => "nanoseconds",
            _ => word == "bytes" || Times.Contains(word) ? word : null,
        }).LastOrDefault(unit => unit is not null);
    }

    /// <summary>Whether a query turns a counter into a rate or a difference, or a histogram into a quantile.</summary>
    public static bool IsDerived(string query) => Rate().IsMatch(Bare(query));

    /// <summary>Whether a query is one metric with or without labels. Only then does Prometheus tell when it was scraped.</summary>
    public static bool IsSelector(string query) => Selector().IsMatch(Quoted().Replace(query, ""));

    private static string Bare(string query) => Clauses().Replace(Quoted().Replace(query, ""), " ");

    [GeneratedRegex("""
        "(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`
        """, RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\{[^}]*\}|\[[^\]]*\]|\b(?:by|without|on|ignoring)\s*\([^)]*\)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Clauses();

    [GeneratedRegex(@"\b(?>[A-Za-z_][\w:]*)(?!\s*\()", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Metric();

    [GeneratedRegex(@"\b(?:i?rate|increase|i?delta|deriv|histogram_quantile)\s*\(", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Rate();

    [GeneratedRegex(@"^(?:[A-Za-z_:][\w:]*)?\s*(?:\{[^{}]*\})?$", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Selector();
}
