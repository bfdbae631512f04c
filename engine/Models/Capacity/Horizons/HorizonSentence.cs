using System.Globalization;
using Aurigraph.Units;

namespace Aurigraph.Capacity.Horizons;

/// <summary>Puts a verdict into words.</summary>
internal static class HorizonSentence
{
    /// <summary>Any disk that is bought has this much to spare.</summary>
    private const double SnapshotBytesMin = 1e9;

    /// <summary>The sentence, without a full stop: how long the load holds and why no longer, or which disk it needs to hold.</summary>
    public static string Of(HorizonVerdict verdict)
    {
        string rate = $"at {NumberFormat.Short(verdict.Tps)} TPS"
            + (verdict.MeanShare < 1 ? $" with a mean of {NumberFormat.Short(verdict.MeanShare * verdict.Tps)}" : "");
        if (verdict.Ends is [var first, ..])
            return $"holds for {Time(first.Seconds)}: {first.Cause} ({rate}){NoRoom(verdict)}";
        string disk = verdict.Disks.FirstOrDefault(d => d.Size is null) is { } largest
            ? $" if {largest.Owner} has {NumberFormat.DiskSize(largest.Bytes)} of disk{Room(largest)}; "
                + $"its `{largest.SizeKey}` is not stated"
            : "";
        string lag = verdict.Lags.MaxBy(l => l.Share) is { } slowest
            ? $"; {slowest.Node} is then {Time(slowest.Share * verdict.Horizon.Seconds)} behind" : "";
        string elections = verdict.ElectionsPerHour.Estimate > 0
            ? $"; expect {NumberFormat.Short(verdict.ElectionsPerHour.Estimate)} elections per hour" : "";
        return $"holds for {Time(verdict.Horizon.Seconds)} {rate}{disk}{NoRoom(verdict)}{lag}{elections}";
    }

    private static string Room(DiskOutlook disk) => disk.SnapshotBytes < SnapshotBytesMin ? ""
        : $", or {NumberFormat.DiskSize(disk.Bytes + disk.SnapshotBytes)} to receive a snapshot";

    private static string NoRoom(HorizonVerdict verdict) =>
        verdict.NoRoomForSnapshot is not { } lack || lack.Seconds >= verdict.HoldsForSeconds ? ""
            : $"; {(lack.Seconds > 0 ? $"after {Time(lack.Seconds)}" : "from the start")}, {lack.Cause}";

    /// <summary>Plans are watched for 48 or 72 hours, so these stay hours.</summary>
    private static string Time(double seconds) => seconds is >= 7_200 and <= 72 * 3_600
        ? string.Create(CultureInfo.InvariantCulture, $"{seconds / 3_600:0.#} h") : NumberFormat.Span(seconds);
}
