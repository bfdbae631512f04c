using System.Text.RegularExpressions;
using Aurigraph.Scenarios.Tables;

namespace Aurigraph.Scenarios.Machines;

/// <summary>The speed in a cell such as <c>Up to 12.5 Gigabit</c> or <c>10 Gbit/s burst (500 Mbit/s guaranteed)</c>.</summary>
/// <param name="Speed">Bytes per second; above 0.</param>
/// <param name="IsBurst">Whether the machine has that speed only for a while.</param>
internal readonly partial record struct NetworkCell(double Speed, bool IsBurst)
{
    /// <summary>Reads a cell; null if it has no speed. Of several speeds, it returns the lowest.</summary>
    /// <exception cref="TableException">The cell is bad.</exception>
    public static NetworkCell? Read(Phrase phrase)
    {
        ListUnits units = ListUnits.LinkSpeeds;
        Match[] bursts = phrase.TakeAll(Burst());
        _ = phrase.Take(Details());
        Quantity[] all = phrase.TakeQuantities();
        phrase.RequireEnd(units.Example);
        Quantity[] speeds = [.. all.Where(figure => !IsTraffic(figure))];
        if (speeds.Length < all.Length)
            phrase.Note("a size is taken to be the traffic of a month, and is not used");
        // In `1-10 Gbps`, both numbers have the unit.
        double[] values =
            [.. speeds.Select(speed => phrase.Each(speed.Unit.Length > 0 ? speed : speed with { Unit = speeds[^1].Unit }, units))];
        if (values.Length == 0 || values.Min() == 0)
            return null;
        if (speeds.Length > 1 || speeds[0].Count > 1)
            phrase.Note("where a cell has several ports or speeds, one port with the lowest speed is used");
        if (speeds.Any(speed => speed.Unit.StartsWith("GB/", StringComparison.Ordinal) && units.SizeOf(speed.Unit) == 1e9))
            phrase.Note("GB/s is read as gigabytes; write Gbit/s for gigabits");
        int lowest = Array.IndexOf(values, values.Min());
        bool isBurst = speeds.Length == 1 ? bursts.Length > 0 || BurstHeader().IsMatch(phrase.Header)
            : bursts.Any(word => word.Groups["before"].Success ? IsBlank(phrase.Text, word.Index + word.Length, speeds[lowest].Start)
                : IsBlank(phrase.Text, speeds[lowest].End, word.Index));
        return new NetworkCell(values[lowest], isBurst);
    }

    private static bool IsTraffic(Quantity figure) => figure.Unit.Length > 1
        && ListUnits.LinkSpeeds.SizeOf(figure.Unit) is null && ListUnits.Bytes.SizeOf(figure.Unit) is not null;

    private static bool IsBlank(string text, int start, int end) => start <= end && string.IsNullOrWhiteSpace(text[start..end]);

    [GeneratedRegex(@"(?<before>\b(?:(?:burst(?:able|s)?\s+)?up\s*to|burst(?:able|s)?\s+to|bis zu|jusqu'à)|≤|<=?"
        + @"|\b(?:burst(?:able)?|peak|max(?:imum)?\.?):?(?=\s*[0-9]))|\b(?:burst(?:able)?|peak|max(?:imum)?|shared|best effort)\b",
        Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Burst();

    [GeneratedRegex(@"^(?!.*base).*(?:burst|up to|peak)", Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex BurstHeader();

    /// <summary>Words that do not change a speed, and those that rate it without a figure.</summary>
    [GeneratedRegex(@"\b(?:q?sfp(?:28|56)?\+?|rj-?45|ipv[46])|base-?(?:t|sr|lr)\b|[+&|]|\b(?:guaranteed|garantiert|garantis?|baseline|base"
        + @"|sustained|committed|dedicated|unmetered|unlimited|metered|fair use|flat|included|incl|free|traffic|transfer|bandwidth"
        + @"|per month|month|mo|public|private|internal|external|vrack|in|out|inbound|outbound|ingress|egress|up|down|uplinks?|ports?"
        + @"|nics?|network|ethernet|lan|connection|full duplex|(?:dual|quad)(?:[- ]port)?|redundant|bonded|lacp|fib(?:er|re)|copper|ena|efa"
        + @"|intel|mellanox|broadcom|and|or|with|at|very|extremely|low|moderate|high|(?<![0-9]\s*)to|to(?=\s+[0-9]))\b",
        Phrase.Loosely, Phrase.TimeoutMs)]
    private static partial Regex Details();
}
