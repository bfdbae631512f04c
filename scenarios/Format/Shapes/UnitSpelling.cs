using System.Text.RegularExpressions;

namespace Aurigraph.Scenarios.Shapes;

/// <summary>Knows how people and programs spell units, such as <c>Mbits/sec</c> of iperf3. A small <c>b</c> is a bit. The
/// units of durations are in <see cref="Units.DurationText"/>.</summary>
internal static partial class UnitSpelling
{
    /// <summary>The unit of scenario files that a spelling means; null if it is unknown.</summary>
    public static string? Of(string spelling)
    {
        string text = string.Concat(spelling.Where(c => !char.IsWhiteSpace(c)));
        if (Data().Match(text) is { Success: true } data && (data.Groups["per"].Success || !data.Groups["letter"].Success))
        {
            string prefix = data.Groups["prefix"].Value.ToUpperInvariant() + (data.Groups["binary"].Success ? "i" : "");
            bool isPerSecond = data.Groups["per"].Success;
            bool areBits = data.Groups["bits"].Success || data.Groups["letter"].Success;
            return prefix + (areBits ? isPerSecond ? "bps" : "bit" : isPerSecond ? "B/s" : "B");
        }
        if (Rate().Match(text) is { Success: true } rate)
            return rate.Groups["prefix"].Value.ToUpperInvariant() + "/s";
        return text.Equals("percent", StringComparison.OrdinalIgnoreCase) ? "%" : null;
    }

    [GeneratedRegex(
        "^(?:(?<prefix>[kKmMgGtT])(?<binary>i)?)?(?:(?<bits>(?i:bits?))|(?<letter>b)|B|(?i:bytes?))(?<per>ps|/s|/sec|/second)?$",
        RegexOptions.NonBacktracking)]
    private static partial Regex Data();

    [GeneratedRegex("^(?<prefix>[kKM])?(?i:[trq]ps|(?:tx|txs|txn|transactions|ops|req|requests)?(?:/s|/sec|/second|persecond))$",
        RegexOptions.NonBacktracking)]
    private static partial Regex Rate();
}
