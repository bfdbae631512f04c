using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>Puts a verdict into words.</summary>
internal static class HorizonSentence
{
    /// <summary>The sentence, without a full stop: how long the load holds and why no longer, or which disk it needs to hold.</summary>
    public static string Of(HorizonVerdict verdict)
    {
        string rate = $"at {NumberFormat.Short(verdict.Tps)} TPS";
        if (verdict.Ends is [var first, ..])
            return $"holds for {Time(first.Seconds)}: {first.Cause} ({rate})";
        string disk = verdict.Disks.FirstOrDefault(d => d.Size is null) is { } largest
            ? $" if {largest.Owner} has {NumberFormat.DiskSize(largest.Bytes)} of disk; its `{largest.SizeKey}` is not stated" : "";
        string lag = verdict.Lags.MaxBy(l => l.Share) is { } slowest
            ? $"; {slowest.Node} is then {Time(slowest.Share * verdict.Horizon.Seconds)} behind" : "";
        string elections = verdict.ElectionsPerHour.Estimate > 0
            ? $"; expect {NumberFormat.Short(verdict.ElectionsPerHour.Estimate)} elections per hour" : "";
        return $"holds for {Time(verdict.Horizon.Seconds)} {rate}{disk}{lag}{elections}";
    }

    /// <summary>Plans are watched for 48 or 72 hours, so these stay hours.</summary>
    private static string Time(double seconds) => seconds is >= 7_200 and <= 72 * 3_600
        ? string.Create(CultureInfo.InvariantCulture, $"{seconds / 3_600:0.#} h") : NumberFormat.Span(seconds);
}
